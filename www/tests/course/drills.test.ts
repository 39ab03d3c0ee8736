// The drills: what they ask, and that the answers cannot be guessed.
import { beforeAll, describe, expect, test } from "vitest";

import { DRILL_NAMES, type DrillName, parseDrill } from "../../src/course/outline/drills";
import { CHOICES, EPOCH_CHOICES } from "../../src/course/drills/decisions";
import { type Drill, generateDrill } from "../../src/course/drills/generate-drill";
import { explanationOf } from "../../src/course/drills/wording";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { realPort } from "../support/real";

const SEEDS = 20;
const ANSWERS: Record<DrillName, string[]> = {
  voter: Object.keys(CHOICES.vote),
  leader: Object.keys(CHOICES.sync),
  acks: Object.keys(CHOICES.ack),
};

const client = spareCore(realPort());

describe.each(DRILL_NAMES)("the drill %s", (name) => {
  const drills: Drill[] = [];
  beforeAll(async () => {
    for (let seed = 1; seed <= SEEDS; seed += 1)
      drills.push(await generateDrill(client, name, seed));
  }, 120_000);

  test("asks four to eight questions, each with an answer among its choices and a reason", () => {
    for (const { seed, decisions } of drills) {
      expect(decisions.length, `seed ${seed}`).toBeGreaterThanOrEqual(4);
      expect(decisions.length).toBeLessThanOrEqual(8);
      for (const decision of decisions) {
        expect(decision.kind === "epoch" ? EPOCH_CHOICES : ANSWERS[name]).toContain(
          decision.answer,
        );
        expect(explanationOf(decision), `seed ${seed}`).not.toBe("");
      }
    }
  });

  test.each(ANSWERS[name])(
    "is failed by always answering %s, which is sometimes correct",
    (always) => {
      // Even a learner who knows the epoch must fail.
      const results = drills.map(({ decisions }) =>
        decisions.filter(({ kind }) => kind !== "epoch").map(({ answer }) => answer === always),
      );
      expect(results.filter((one) => one.includes(false)).length / SEEDS).toBeGreaterThanOrEqual(
        0.95,
      );
      expect(results.flat()).toContain(true);
    },
  );

  test("is the same for the same seed", async () => {
    expect(await generateDrill(client, name, 1)).toEqual(drills[0]);
  });
});

test("a leader's board counts the same ACKs as the core", async () => {
  for (const seed of [1, 2, 3]) {
    const { decisions } = await generateDrill(client, "acks", seed);
    for (const decision of decisions.filter((one) => one.kind === "ack")) {
      const counted = decision.before.up?.tray?.slots.filter(({ state }) => state === "in");
      const oldest = decision.proposals.find(({ committed }) => !committed);
      expect(oldest?.acked.toSorted()).toEqual(counted?.map(({ sid }) => sid));
    }
  }
});

test("a route names a drill and an optional seed", () => {
  const paths = ["drill/voter/12", "drill/acks", "drill/voter/x", "drill/constructor", "rules"];
  expect(paths.map(parseDrill)).toEqual([
    { name: "voter", seed: 12 },
    { name: "acks", seed: undefined },
    null,
    null,
    null,
  ]);
});
