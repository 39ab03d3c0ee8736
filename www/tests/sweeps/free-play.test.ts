// The stage has no overlap in random free play, with up to nine servers.
import { expect, test } from "vitest";

import { SERVERS_MAX } from "../../src/engine/model/setups/presets";
import { stepPictureAt, recordOf } from "../support/step-pictures";
import { casesOfPart, thinned } from "../support/part";
import { playedFrames } from "../support/real";
import { LAB_STAGES, stageDefects } from "../support/stage-defects";
import { Dice, randomScript } from "../support/wander";

const STEPS_CHECKED = 12;
const FREE_PLAY = {
  mode: "",
  only: /^(crash|start|isolate|pause|resume|delay|partition|heal|c\d: (create|set))/,
  actions: 6,
  waits: [4000],
};

const SEEDS = thinned(
  Array.from({ length: 48 }, (_, index) => index + 1),
  24,
);

test.each(casesOfPart(SEEDS))("seed %i", async (seed) => {
  const dice = new Dice(seed);
  const count = SERVERS_MAX - ((3 * (seed - 1)) % (SERVERS_MAX - 1));
  const frames = await playedFrames(randomScript(seed, { ...FREE_PLAY, servers: count }));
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
