// Repeats the actions of a run, at the same simulated times, on servers without bugs.
import type { WorkerClient } from "../../engine/worker-client";
import type { LabWith } from "../../engine/model/api";
import { CORRECT, parseSchedule, varied } from "../../engine/model/reruns/run-schedule";
import { TwinRun } from "../../engine/model/reruns/twin-run";

/** How long the repeated run continues beyond the cursor, so that a late effect is seen. */
const AFTERMATH_US = 1_000_000;

/** A prepared run, the position before the first repeated action, and the last position. */
export type CorrectRun = { link: string; from: number; to: number };

/** Repeats the lab's current branch in `core`. The user's actions are those after `start`. */
export async function repeatCorrectly(
  lab: LabWith<"queries">,
  core: WorkerClient,
  start: number,
): Promise<CorrectRun | null> {
  const exported = await lab.queries.exportAs("schedule");
  const record = lab.recording?.record;
  if (!exported || !record) return null;
  const { settings, chosen } = parseSchedule(exported.text);
  const twin = await TwinRun.open(core, { settings: varied(settings, CORRECT), chosen });
  await twin.follow(record);
  const end_us = (lab.picture?.at_us ?? 0) + AFTERMATH_US;
  const to = twin.record.story(false).positionAt(end_us);
  const first = twin.record.actions(to)[record.actions(start).length];
  return { link: await twin.link(to), from: (first?.position ?? to) - 1, to };
}
