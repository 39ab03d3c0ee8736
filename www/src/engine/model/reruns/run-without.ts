// The run without a cause, beside the original. It joins the lab only if the user continues in it.
import type { EndingFrame, Suspect } from "../../types";
import type { WorkerClient } from "../../worker-client";
import type { LabWith } from "../api";
import { BranchingRun, type OtherRunRequest } from "../record/branching-run";
import type { Question } from "./cause-search.svelte";
import { PairedRuns } from "./paired-runs";

/** A cause to leave out, and the question that it answers. */
export type Omission = { question: Question; cause: Suspect };

export function requestWithout(
  { question, cause }: Omission,
  as: "branch" | "link",
): OtherRunRequest {
  const { branch, position } = question;
  return { do: "without", branch, position, harm: question.ending.id, omit: cause.omit, as };
}

/** Records the other run in a spare simulator, which the caller closes. */
export async function pairWithOriginal(
  lab: LabWith<"queries">,
  omission: Omission,
  spare: WorkerClient,
): Promise<PairedRuns> {
  const { question } = omission;
  const { recording, bugs } = lab;
  const other = await lab.queries.otherRun(requestWithout(omission, "link"));
  const { link, fork, end } = other;
  // The harm in question may remain beside a worse one.
  const harms = [other.ending ?? [], other.other_harms ?? []].flat();
  const isSame = ({ id }: EndingFrame): boolean => id === question.ending.id;
  const ending = harms.find(isSame) ?? harms[0] ?? null;

  const run = new BranchingRun(spare);
  const { cursor } = await run.open({ zlab: link ?? "" }, () => undefined);
  const record = run.branches.record(cursor.branch);
  if (!recording || !record) throw new Error("no run is open");
  record.close();

  const original = {
    record: recording.record,
    end: question.position,
    ending: question.ending,
    bugs,
  };
  return new PairedRuns([original, { record, end, ending, bugs: run.bugs }], fork);
}
