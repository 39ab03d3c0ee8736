// What the stage shows of time and knowledge, on runs of the real simulator.
import { describe, expect, test } from "vitest";

import { writeLines } from "../../src/lab/actions/quick-write";
import {
  drainRate,
  isRunningOut,
  nextDeadline,
} from "../../src/engine/model/picture/timer-deadlines";
import type { Picture } from "../../src/engine/model/picture/picture";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { isGroup } from "../../src/stage/pieces/marks";
import { writtenValue } from "../../src/stage/pieces/plain-message";
import { buildScene } from "../../src/stage/ensemble/scene";
import { ownPicture } from "../../src/stage/ensemble/see-as-host";
import { t } from "../../src/i18n/t.svelte";
import { stepPictureAt, recordOf } from "../support/step-pictures";
import { playedFrames } from "../support/real";
import { labAfter, pictureOf } from "../support/scripted";
import { STAGES, textsOf } from "../support/stage-defects";
import { randomScript } from "../support/wander";
import { inOrder, saying } from "../support/wording";

const STAGE = STAGES["1280x720"];
const STARTED = ["start all", "run for 1s", "c1: connect 3", "run for 1s"];

describe("knowledge", () => {
  /** S1 logs a write and is then cut off. The write commits only if S2 receives it. */
  const world = async (commits: boolean, later: string[]): Promise<Picture> =>
    pictureOf(
      await labAfter(
        ...STARTED,
        'c1: create /a "cyan"',
        "run for 1s",
        `hold 3->2 ${commits ? "TRUNC" : "PROPOSAL"}`,
        'c1: set /a "pink"',
        "run until last_logged(1) == (1,3) within 1s",
        "partition 1 from 2,3",
        "run for 100ms",
        ...(commits ? [] : ["crash 3"]),
        ...later,
      ),
    );

  function drawn(picture: Picture, viewpoint: string | null) {
    const scene = buildScene(picture, { ...STAGE, path: "/a", viewpoint });
    const own = ownPicture(picture, "s1");
    const { hosts = [], notes, links, arrows, spots, partition } = scene ?? {};
    // A hidden note can change the spacing of the others by a pixel.
    const known = hosts[0]?.marks
      .filter((mark) => !(isGroup(mark) && mark.spoiler))
      .map((mark) => ({ ...mark, dy: 0 }));
    if (!viewpoint) return [known, own.deadlines];
    return [hosts, notes, links, arrows, spots, partition];
  }

  test.each([
    ["following", ["run for 3s"]],
    ["LOOKING", ["run for 15s"]],
    ["down", ["run for 1s", "crash 1", "run for 1s"]],
    ["restarted", ["run for 1s", "crash 1", "start 1", "run for 1s"]],
  ])(
    "S1 looks the same whether or not its entry was committed, while it is %s",
    async (_, later) => {
      const [committed, other] = [await world(true, later), await world(false, later)];
      // A script ends at its last step, which need not be at the same time in both runs.
      const uncommitted = { ...other, at_us: committed.at_us };
      const values = [committed, uncommitted].map(({ data }) => data.committed.get("/a")?.data);
      expect(values).toEqual(["pink", "cyan"]);
      expect(drawn(committed, null)).toEqual(drawn(uncommitted, null));
      expect(drawn(committed, "s1")).toEqual(drawn(uncommitted, "s1"));
    },
  );

  test("a LOOKING server keeps the commits that it learned, until it restarts", async () => {
    const states = async (...later: string[]) =>
      (await world(true, later)).servers[0]?.log.map(({ state }) => state === "applied");
    expect(await states("run for 15s")).toEqual([true, true, false]);
    expect(await states("crash 1", "start 1", "run for 1s")).toEqual([false, false, false]);
  });

  test("a server's view has the age and content of its last contacts, and no other's client", async () => {
    const scene = buildScene(await world(true, ["run for 3s"]), {
      ...STAGE,
      path: "/a",
      viewpoint: "s1",
    });
    const texts = scene?.hosts.map(({ marks }) =>
      textsOf(marks)
        .map(({ text }) => text)
        .join(" "),
    );
    expect(scene?.hosts.map(({ key }) => key)).toEqual(["s1", "s2", "s3"]);
    expect(texts?.[1]).toMatch(
      inOrder("S2? ", saying("stage.belief.age"), t("stage.belief.voted", { server: "S3" })),
    );
    expect(texts?.[2]).toMatch(
      inOrder(saying("stage.belief.age", { time: /3\.\d s/ }), " PROPOSAL 1:3"),
    );
    expect(scene?.partition).toBeNull();
  });
});

describe("deadlines", () => {
  /** Pauses and clock faults would move the deadlines. */
  const RUNS = {
    mode: "given jitter 20ms",
    only: /^(isolate \d|partition \d->|crash|start|heal|c1: create)/,
    actions: 5,
    waits: [5_000, 9_000, 13_000],
  };

  test("a timer ends a role exactly when its ring is empty, and no ring stays empty", async () => {
    const fired = new Set<string>();
    for (let seed = 1; seed <= 8; seed += 1) {
      const frames = await playedFrames(randomScript(seed, RUNS));
      const record = recordOf(frames);
      for (const { position, at_us, step, servers } of frames.slice(1)) {
        const { deadlines, servers: before } = stepPictureAt(record, position - 1).picture;
        for (const { host, kind, due_us } of deadlines) {
          if (kind !== "session")
            expect(due_us, `${host} ${kind}, seed ${seed}`).toBeGreaterThanOrEqual(at_us);
        }
        for (const { sid, up } of step?.startsWith("tick") ? servers : []) {
          if (up?.role === before[sid - 1]?.up?.role) continue;
          const deadline = deadlines.find(({ host }) => host === `s${sid}`);
          // A follower that cannot connect gives up after a number of attempts, not at a time.
          if (before[sid - 1]?.up?.timers.some(([timer]) => timer === "Redial")) continue;
          expect(deadline?.due_us, `S${sid} at step ${position}, seed ${seed}`).toBe(at_us);
          fired.add(deadline?.kind ?? "");
        }
      }
    }
    expect([...fired]).toEqual(expect.arrayContaining(["decide", "leader", "quorum"]));
  });

  test("a crashed client's session expires when its ring is empty", async () => {
    const script = [SCRIPT_HEADER, ...STARTED, "c1: crash", "run for 40s", ""].join("\n");
    const frames = await playedFrames(script);
    const record = recordOf(frames);
    const sessionAt = (position: number) =>
      stepPictureAt(record, position).picture.deadlines.find(({ kind }) => kind === "session");
    const last = frames.findLast(({ position }) => sessionAt(position))?.position ?? 0;
    expect(frames[last + 1]?.at_us).toBe(sessionAt(last)?.due_us);
  });

  test("no ring is running out while all is well, and playback slows for one that is", async () => {
    const frames = await playedFrames([SCRIPT_HEADER, ...STARTED, "run for 30s", ""].join("\n"));
    const record = recordOf(frames);
    const urgent = frames
      .filter(({ at_us }) => at_us > 500_000)
      .flatMap(({ position, at_us }) =>
        stepPictureAt(record, position - 1).picture.deadlines.filter((one) =>
          isRunningOut(one, at_us),
        ),
      );
    expect(urgent).toEqual([]);
    const paused = pictureOf(await labAfter(...STARTED, "pause 3", "run for 100ms"));
    const [{ deadlines }, at_us] = [paused, paused.at_us + 5e6];
    expect(nextDeadline(deadlines, at_us)).toMatchObject({ kind: "leader", span_us: 10e6 });
    expect(deadlines.filter(({ frozen }) => frozen).map(({ host }) => host)).toEqual(["s3", "c1"]);
    expect(drainRate(deadlines, at_us)).toBeCloseTo(10e6 / 3000);
  });
});

test("no ring runs out during a new leader's first writes", async () => {
  const lab = await labAfter(...STARTED, 'c1: create /a "x"', "run for 3s");
  for (let position = lab.position; position > 0; position -= 1) {
    lab.player.seekPosition(position);
    const { deadlines, at_us, ensemble } = pictureOf(lab);
    if (ensemble?.available) expect(nextDeadline(deadlines, at_us), `${position}`).toBeUndefined();
  }
});

test("a write keeps its value on its way through a follower", async () => {
  const lab = await labAfter(...STARTED, "c2: connect 1", "run for 1s", 'c2: create /a "lime"');
  const values = [];
  for (const phase of ["create", "REQUEST", "PROPOSAL", "COMMIT"]) {
    const flying = () => pictureOf(lab).flights.find(({ flight }) => flight.kind === phase)?.flight;
    while (!flying()) await lab.player.stepForward();
    const flight = flying();
    values.push(flight && writtenValue(flight, pictureOf(lab).servers));
  }
  expect(values).toEqual(["lime", "lime", "lime", "lime"]);
});

test("a write creates its znode, and then changes its color", async () => {
  const lab = await labAfter(...STARTED);
  const values = [];
  for (let count = 0; count < 2; count += 1) {
    const picture = pictureOf(lab);
    for (const line of picture.clients.flatMap((client) => writeLines(client, "/a b", picture)))
      expect(await lab.edits.act(line), line).toBe(true);
    await lab.player.advanceBy(500);
    values.push(pictureOf(lab).data.committed.get("/a b")?.data);
  }
  expect(values).toEqual(["cyan", "pink"]);
});
