// Repeats the actions of a run, at the same simulated times, on servers without bugs.
import type { LabWith } from "../../engine/model/api";
import { RepeatedRun } from "../../engine/model/reruns/repeated-run";

/** How long the repeated run continues beyond the cursor, so that a late effect is seen. */
const AFTERMATH_US = 1_000_000;

/** A prepared run, the position before the first repeated action, and the last position. */
export type CorrectRun = { link: string; from: number; to: number };

/** Repeats the lab's current branch. The user's actions are those after `start`. */
export async function repeatCorrectly(
  lab: LabWith<"queries">,
  start: number,
): Promise<CorrectRun | null> {
  const record = lab.recording?.record;
  if (!record) return null;
  const run = new RepeatedRun(lab, { bugs: [] });
  await run.follow(record);
  const end_us = (lab.picture?.at_us ?? 0) + AFTERMATH_US;
  const to = run.record.timeMap(false).positionAt(end_us);
  const first = run.record.actions(to)[record.actions(start).length];
  return { link: await run.link(to), from: (first?.position ?? to) - 1, to };
}
