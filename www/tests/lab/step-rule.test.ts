// Which rule "Show the rule" has for a step of free play.
import { expect, test } from "vitest";

import { cardsAt } from "../../src/lab/band/evidence";
import { defined } from "../support/defined";
import { played } from "../support/played";

test.each([
  ["sync.diverged", "5:1..5:3"],
  ["sync.window", "5:1..5:2"],
])("the choice of a synchronization shows %s, beside the open tally", async (line, log) => {
  const frames = await played(`zablab script 2
    given log 1,3: 5:1..5:2
    given log 1,3: 6:1..6:2
    given log 2: ${log}
    start all
    advance 1s`);
  const picture = defined(
    frames.pictures.find(({ frame }) => frame.syncs?.some(({ learner }) => learner === 2)),
  );

  const narrated = picture.frame.position;
  const context = { frames, picture, narrated, selection: null, bugs: [], viewpoint: null };
  const { kind, rule } = defined(cardsAt(context, null)[0]);
  const rows = rule?.is === "listing" ? rule.rows : [];
  expect([kind, rows.find(({ current }) => current)?.id]).toEqual(["tally", line]);
});
