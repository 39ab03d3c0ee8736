// The stage has no overlap in random free play, with up to nine servers.
import { expect, test } from "vitest";

import { SCRIPT_HEADER, SERVERS_MAX } from "../../src/engine/model/setups/presets";
import { stepPictureAt, recordOf } from "../support/step-pictures";
import { casesOfPart, sweepOf } from "../support/part";
import { playedFrames } from "../support/real";
import { LAB_STAGES, stageDefects } from "../support/stage-defects";
import { Dice } from "../support/wander";

const ACTIONS = 6;
const STEPS_CHECKED = 12;

function randomScript(dice: Dice, count: number): string {
  const server = () => 1 + dice.below(count);
  const split = () => {
    const last = 1 + dice.below(count - 1);
    return `partition 1..${last} from ${last + 1}..${count}`;
  };
  const actions = [
    () => `crash ${server()} for 3s`,
    () => `isolate ${server()}`,
    () => `pause ${server()} for 2s`,
    () => `delay ${count}->${1 + dice.below(count - 1)} 300ms`,
    () => `partition ${count}->${1 + dice.below(count - 1)}`,
    () => `c${1 + dice.below(2)}: create /a${dice.below(99)} "value"`,
    () => "heal",
    split,
  ];
  const lines = Array.from({ length: ACTIONS }, () => [dice.one(actions)(), "run for 4s"]);
  const clients = [`c1: connect ${server()}`, `c2: connect ${server()}`];
  const start = [`given servers ${count}`, "start all", "run for 1s", ...clients, "run for 1s"];
  return [SCRIPT_HEADER, ...start, ...lines.flat(), ""].join("\n");
}

const SEEDS = Array.from({ length: sweepOf({ short: 4, whole: 48 }) }, (_, index) => index + 1);

test.each(casesOfPart(SEEDS))("seed %i", async (seed) => {
  const dice = new Dice(seed);
  const count = SERVERS_MAX - ((3 * (seed - 1)) % (SERVERS_MAX - 1));
  const frames = await playedFrames(randomScript(dice, count));
  const record = recordOf(frames);

  const defects = Array.from({ length: STEPS_CHECKED }, () => dice.below(frames.length)).flatMap(
    (position) =>
      Object.entries(LAB_STAGES).flatMap(([window, stage]) =>
        stageDefects(stepPictureAt(record, position), stage).map(
          (defect) => `${count} servers, step ${position} at ${window}: ${defect}`,
        ),
      ),
  );
  // A crowd may need more room than a phone has, and then the picture is scaled down.
  expect(defects.filter((defect) => count <= 5 || !defect.endsWith("too small"))).toEqual([]);
});
