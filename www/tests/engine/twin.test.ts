// Repeating a run with other settings, and rebuilding a failed run in a second simulator.
import { expect, test } from "vitest";

import { BUG_DEFINITIONS } from "../../src/engine/bug-definitions";
import { ALL_BUGS, type Bug } from "../../src/engine/model/setups/bugs";
import { scriptOfBug } from "../../src/lab/bugs/scripts";
import { onlyIn } from "../../src/engine/model/reruns/comparison";
import { Lab } from "../../src/engine/model/lab.svelte";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import { changeOf, settingsIn, type Variant } from "../../src/engine/model/reruns/run-settings";
import { rescue, spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { RepeatedRun } from "../../src/engine/model/reruns/repeated-run";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { defined } from "../support/defined";
import { sweepOf, thinned } from "../support/part";
import { realPort } from "../support/real";

const twinOf = async (lab: Lab, variant?: Variant): Promise<RepeatedRun> => {
  const settings = settingsIn(defined(await lab.queries.exportAs("schedule")).text);
  const change = variant === undefined ? { bugs: settings.bugs } : changeOf(settings, variant);
  const twin = new RepeatedRun(lab, change);
  await twin.follow(defined(lab.recording).record);
  return twin;
};
const stepsOf = (record: BranchRecord): string[] =>
  Array.from(
    { length: record.length },
    (_, position) => `${record.frame(position)?.at_us} ${record.frame(position)?.step}`,
  );
const brokenIn = (record: BranchRecord): string[] =>
  record.broken(record.length).map(({ invariant }) => invariant);

const watched = async (bug: Bug): Promise<Lab> => {
  const lab = new Lab(realPort());
  expect(await lab.opener.openPlayed(defined(scriptOfBug(bug)))).toBe(true);
  await lab.queries.loadBranch(0);
  await lab.player.reach(defined(lab.recording).record.length);
  return lab;
};

/** A branch on which votes are reordered and held, and the leader crashes between two steps. */
const handled = async (port = realPort()): Promise<Lab> => {
  const lab = new Lab(port);
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  const votes = () =>
    defined(lab.picture)
      .flights.map(({ flight }) => flight)
      .filter(({ kind }) => kind === "NOTIFICATION");
  while (votes().length < 3) await lab.player.stepForward();
  await lab.player.stepForward();
  lab.player.stepBack();
  const [first, ...others] = votes();
  for (const step of [`hold ${defined(first).id}`, `deliver ${defined(others.at(-1)).id}`])
    expect(await lab.edits.step(step)).toBe(true);
  await lab.player.stepForward();
  expect(await lab.edits.step(`release ${defined(first).lane}`)).toBe(true);
  while (!lab.marks.some(({ mark }) => mark === "committed")) await lab.player.stepForward();
  lab.player.seekDisplayTime(lab.displayNow - 100);
  expect(await lab.edits.act("crash 3")).toBe(true);
  return lab;
};

test("equal settings give an equal run, also as it grows", async () => {
  const lab = await handled();
  while (defined(lab.picture).flights.every(({ lost }) => lost)) await lab.player.stepForward();
  expect(
    await lab.edits.step(
      `retime ${defined(lab.picture?.flights.find(({ lost }) => !lost)).flight.id} 70000`,
    ),
  ).toBe(true);
  expect(await lab.edits.act("chaos seed 1 every 1s times 3")).toBe(true);
  const twin = await twinOf(lab);
  const { record } = defined(lab.recording);
  expect(await lab.player.reach(record.length + 50)).toBe(true);
  await twin.follow(record);
  expect(stepsOf(twin.record)).toEqual(stepsOf(record));
  expect([lab.cursor.branch, twin.missed]).toEqual([2, []]);
});

test("another election algorithm crashes at the same time, and counts missing messages", async () => {
  const lab = await handled();
  const twin = await twinOf(lab, 0);
  const crashes = (record: BranchRecord) =>
    stepsOf(record).filter((step) => step.includes("crash 3"));
  expect(crashes(twin.record)).toEqual([crashes(defined(lab.recording).record)[0]]);
  expect(twin.record.lives.some(({ flight }) => flight.kind === "POLL")).toBe(true);
  // Holding and releasing a notification become rules, but none can be delivered.
  expect(twin.missed).toHaveLength(1);
});

// Two scripts simulate minutes of waiting, and would take as long as twenty others.
const OMITTED = sweepOf({ short: ["M22", "M43"], whole: [] });
const WATCHED = ALL_BUGS.filter((bug) => scriptOfBug(bug) && !OMITTED.includes(bug));

test.each(thinned(WATCHED, 10))(
  "the schedule of %s violates the listed invariant, and none without the bug",
  async (bug) => {
    const lab = await watched(bug);
    const { record } = defined(lab.recording);
    const { undetected } = BUG_DEFINITIONS[bug];
    expect(brokenIn(record).length === 0).toBe(undetected !== null);
    // A repeated run waits only before an action, and a long run has no frames for idle periods.
    const withoutWaits = (steps: string[]) => steps.filter((step) => !step.includes(" wait "));
    const original = withoutWaits(stepsOf(record));
    const hasFrame = (_: string, index: number): boolean =>
      index < original.length && (index === 0 || !original[index]?.endsWith(" null"));
    const repeated = withoutWaits(stepsOf((await twinOf(lab)).record));
    expect(repeated.filter(hasFrame)).toEqual(original.filter(hasFrame));
    const correct = (await twinOf(lab, "correct")).record;
    expect(brokenIn(correct)).toEqual([]);
    if (undetected !== "afterwards")
      expect(onlyIn(record, correct, 0, false) ?? onlyIn(correct, record, 0, false)).not.toBeNull();
  },
);

test("a run is rebuilt with its branches and cursor after the simulator fails", async () => {
  const port = realPort();
  let fail: (message: string) => void = () => undefined;
  const lab = await handled({
    ...port,
    listen(received, failed) {
      port.listen(received, failed);
      received({ is: "ready" });
      fail = failed;
    },
  });
  expect(lab.journal).toBeNull();
  fail("unreachable");
  const again = new Lab(realPort());
  expect(
    await again.opener.openLink(
      await rescue(defined(lab.journal), lab.cursor, spareCore(realPort())),
    ),
  ).toBe(true);
  expect([again.problem, again.cursor, again.lanes.length, again.picture?.servers]).toEqual([
    null,
    lab.cursor,
    3,
    lab.picture?.servers,
  ]);
});

/** A counterexample from `zablab-sim fuzz --bug M02`. It has no scheduled steps. */
const FOUND =
  "#/lab/z1.WkxBQgEAAAHljY5RbsMgEET_OcVcoBYLJqSH6CFgs7WpXIjAzkdPX0ttLTXkI1-rmX2ama8QlxBRtwxSXKpADzRoNaWbZDSpN6kN9tByAfmTI9LOeT9qp0fvxr__R0k55eng4zbhTZtfxUuSvDYwgQ3YgkewA5_AXsUaMs-qraGu-5Sfa_YrV1xk2QMqTNiX_XdK54SBOoY6xnTMnWO7Ltt12aOLy-d1kVVeUrkfbcsjiLok80xS71jFW22lQoPOag5thvjRRS8kZxde47tX3w";

test("a counterexample differs from the correct protocol only at its violation", async () => {
  const lab = new Lab(realPort());
  await lab.opener.openLink(FOUND);
  const { record } = defined(lab.recording);
  const same = await twinOf(lab);
  expect(stepsOf(same.record)).toEqual(stepsOf(record));
  expect(onlyIn(record, (await twinOf(lab, "correct")).record, 0, false)).toMatchObject({
    position: lab.cursor.position,
    breaks: ["L2"],
  });
});

test("a difference omits what both runs narrate at that time", async () => {
  const lab = await watched("M02");
  const { record } = defined(lab.recording);
  const correct = (await twinOf(lab, "correct")).record;
  const kinds = (one: BranchRecord, other: BranchRecord) =>
    onlyIn(one, other, 0, false)?.narration.map(({ key }) => key);
  expect(kinds(record, correct)).toEqual([expect.stringMatching(/unwritten$/)]);
  expect(kinds(correct, record)).not.toContain("history.new");
});
