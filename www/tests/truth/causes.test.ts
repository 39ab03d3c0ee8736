// A fault that "Why?" names must really be in the way: while the faults stay as they are, the wait
// does not succeed within a few round trips. TRUTH_RUNS=N sets the number of random runs.
import { expect, test } from "vitest";

import type { SentenceKey, ServerState } from "../../src/engine/types";
import { sweepOf } from "../support/part";
import { playedFrames } from "../support/real";
import { randomScript } from "../support/wander";
import { World } from "./world";

const RUNS = Number(process.env["TRUTH_RUNS"] ?? sweepOf({ short: 8, whole: 20 }));
const SOON_US = 150_000;
/** These faults stop all traffic. */
const BLOCKS = /^cause\.(down|paused|partition|oneWay|port|held)/;
/** These can be nearly over, which ends a wait although the blocks remain. */
const DELAYS = /^cause\.(slow|lossy)/;

const findsLeader = (up: ServerState) =>
  up.leader !== null || up.timers.some(([kind]) => kind === "Decide");
const serves = (up: ServerState) => up.serving;
const GOALS: Partial<Record<SentenceKey, (up: ServerState) => boolean>> = {
  "wait.votes": findsLeader,
  "wait.votes.missing": findsLeader,
  "wait.leader": findsLeader,
  "wait.any": findsLeader,
  "wait.followers": serves,
  "wait.sync": serves,
};

const changesFaults = ({ frame }: World) => frame.action ?? frame.faults ?? frame.cuts;

test("a server does not get past a fault that is said to block it", { timeout: 0 }, async () => {
  const refuted = new Map<number, string>();
  let checked = 0;
  for (let seed = 1; seed <= RUNS; seed += 1) {
    let last: World | undefined;
    const frames = await playedFrames(randomScript(seed));
    for (const world of frames.map((frame) => (last = new World(frame, last)))) {
      const { situation, at_us, position } = world.frame;
      // Messages that were sent before a fault still arrive.
      if (!situation || at_us - Number(world.latest(changesFaults)?.frame.at_us) < SOON_US)
        continue;
      for (const { host, reasons } of situation.waits) {
        const [wait, ...causes] = reasons.map(({ item }) => item.key);
        // Votes that cross a link in one direction can end an election, but not the outage.
        const goal =
          wait && GOALS[wait] && (causes.includes("cause.oneWay") ? serves : GOALS[wait]);
        if (!goal || !BLOCKS.test(causes[0] ?? "") || causes.some((key) => DELAYS.test(key)))
          continue;
        checked += 1;
        const isOver = (then: World) => changesFaults(then) ?? then.frame.at_us > at_us + SOON_US;
        const end = world.next?.earliest((then) => {
          const up = then.up(host);
          return isOver(then) || (up && goal(up));
        });
        if (end && !isOver(end))
          refuted.set(seed, `${seed}:${position} ${host} ${wait} ${causes.join()}`);
      }
    }
  }
  expect([...refuted.values()]).toEqual([]);
  expect(checked).toBeGreaterThan(RUNS / 2);
});
