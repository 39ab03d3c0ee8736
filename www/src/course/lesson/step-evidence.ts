// Finds the tally, comparison and timers that decided a step. The servers have discarded them by
// the time the explanation appears, so they are taken from earlier positions of the run.
import type { Host } from "../../engine/types";
import { START } from "../../engine/model/record/cursor";
import { type Picture, pictureAt } from "../../engine/model/picture/picture";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { type Deadline, isDeciding } from "../../engine/model/picture/timer-deadlines";
import { hostName } from "../../engine/model/hosts";
import { t } from "../../i18n/t.svelte";
import { formatDuration } from "../../stage/ensemble/flags";
import type { ChosenEvidence } from "../../stage/subject";
import type { Part } from "./directives";
import { COUNTED } from "./introduced-parts";
import type { Lesson } from "./lesson.svelte";

/** Timers of the same kind and length that have expired. */
export type Expiry = Pick<Deadline, "kind" | "span_us"> & { hosts: Host[] };

export type Evidence = { decision: ChosenEvidence | null; expiries: Expiry[] };

/** Where a learner is in a lesson. */
type Progress = Pick<
  Lesson,
  "content" | "at" | "step" | "passage" | "setting" | "explained" | "showsVariant"
> & { player: Pick<Lesson["player"], "clip"> };

const AT_REST = { heartbeats: false, reducedMotion: true };

const pictureOf = (record: BranchRecord, position: number): Picture | null =>
  pictureAt(record, { ...START, position }, AT_REST);

export const describeExpiry = ({ kind, hosts, span_us }: Expiry, picture: Picture): string =>
  t(`lesson.expired.${kind}`, {
    hosts: hosts.map((host) => hostName(host, picture)),
    time: formatDuration(span_us),
  });

/** The position at which the events that the current text explains begin, if it explains any. */
function explainedFrom(lesson: Progress): number | undefined {
  const { step, passage, player, content } = lesson;
  if (!lesson.explained && !passage.keepsEvidence) return undefined;
  if (step.is === "task" || lesson.showsVariant) return player.clip?.from;
  if (step.is === "question" || passage.plays) return step.position;

  const earlier = content.steps.slice(0, lesson.at);
  return earlier.findLast(({ run, position }) => run === step.run && position < step.position)
    ?.position;
}

/** Returns the evidence for the current text, while the run rests at the position `to`. */
export function evidenceOf(lesson: Progress, record: BranchRecord, to: number): Evidence | null {
  const from = explainedFrom(lesson);
  if (from === undefined) return null;

  const { parts } = lesson.setting;
  const decision = decisionIn(record, from, to, parts);
  const expiries = expiriesIn(record, from, to, parts);
  return decision || expiries.length > 0 ? { decision, expiries } : null;
}

/** The last quorum that was reached, if the step shows tallies, or else the last change of a vote. */
function decisionIn(
  record: BranchRecord,
  from: number,
  to: number,
  parts: ReadonlySet<Part>,
): ChosenEvidence | null {
  let kept: ChosenEvidence | null = null;
  for (let position = to; position >= from; position -= 1) {
    const { filled = [], compared = [], servers = [] } = record.frame(position) ?? {};
    const reached = filled.find(({ tray }) => parts.has(COUNTED[tray.of]));
    if (parts.has("tally") && reached) return { kind: "tally", server: reached.sid, position };
    const voter = servers.find(isDeciding);
    if (parts.has("tally") && parts.has("election") && voter)
      return { kind: "election", server: voter.sid };

    const [comparison] = parts.has("votes") && !parts.has("tally") ? compared : [];
    if (comparison) kept = { kind: "comparison", server: comparison.sid, position };
    if (comparison?.switched) return kept;
  }
  return kept;
}

function expiriesIn(
  record: BranchRecord,
  from: number,
  to: number,
  parts: ReadonlySet<Part>,
): Expiry[] {
  const expiries = new Map<string, Expiry>();
  for (let position = from; position < to; position += 1) {
    const deadlines = pictureOf(record, position)?.deadlines ?? [];
    const next_us = record.frame(position + 1)?.at_us ?? 0;
    for (const { host, kind, span_us, due_us, frozen } of deadlines) {
      if (frozen || due_us > next_us || !isExplained(kind, parts, position + 1 === to)) continue;
      const key = `${kind} ${span_us}`;
      const hosts = new Set([...(expiries.get(key)?.hosts ?? []), host]);
      expiries.set(key, { kind, span_us, hosts: [...hosts] });
    }
  }
  return [...expiries.values()];
}

/** Every election ends with a wait, so that one counts only if the step ends with it. */
function isExplained(kind: Deadline["kind"], parts: ReadonlySet<Part>, isLast: boolean): boolean {
  if (kind === "decide") return isLast && parts.has("tally");
  return parts.has("timers") || (kind === "session" && parts.has("session-timers"));
}
