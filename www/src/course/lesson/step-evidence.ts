// Finds the tally, comparison and timers that decided a step. The servers have discarded them by
// the time the explanation appears, so they are taken from earlier positions of the run.
import type { Host } from "../../engine/types";
import { START } from "../../engine/model/record/cursor";
import { type Picture, pictureAt, type Selection } from "../../engine/model/picture/picture";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { type Deadline, notableDeadlines } from "../../engine/model/picture/timer-deadlines";
import { comparisonOf, tallyOf } from "../../stage/ensemble/dock/content";
import type { Part } from "./directives";
import { disclose, hiddenInDock } from "./introduced-parts";
import type { Lesson } from "./lesson.svelte";
import type { Clip } from "./playback-pace";

/** A picture with a tally or a comparison, and the server whose tally it is. */
export type Decision = { picture: Picture; selection: Selection };

/** Timers of the same kind and length that have expired. */
export type Expiry = Pick<Deadline, "kind" | "span_us"> & { hosts: Host[] };

export type Evidence = { decision: Decision | null; expiries: Expiry[] };

const AT_REST = { heartbeats: false, reducedMotion: true };

const pictureOf = (record: BranchRecord, position: number): Picture | null =>
  pictureAt(record, { ...START, position }, AT_REST);

/** True if the dock would show a tally or a comparison. */
export function hasPanel({ picture, selection }: Decision, parts: ReadonlySet<Part>): boolean {
  const tally = tallyOf(picture, selection);
  const hidden = hiddenInDock(parts, tally);
  if (tally && !hidden.includes("tally")) return true;
  if (hidden.includes("votes") || hidden.includes("names")) return false;
  return comparisonOf(picture, tally) !== null;
}

/** True if the dock would list a running timer. */
export const hasDeadline = (picture: Picture, parts: ReadonlySet<Part>): boolean =>
  notableDeadlines(disclose(picture, parts)).length > 0;

/** True if the dock has something to show at some point of a clip. */
export function clipFillsDock(
  record: BranchRecord,
  { from, to, pace }: Clip,
  isTimed: boolean,
): boolean {
  for (let position = from; position <= to; position += 1) {
    const picture = pictureOf(record, position);
    if (!picture) break;
    if (hasPanel({ picture, selection: null }, pace.parts)) return true;

    // A timer can begin to run out between two steps.
    const at_us = record.frame(Math.min(position + 1, to))?.at_us ?? picture.at_us;
    if (isTimed && hasDeadline({ ...picture, at_us }, pace.parts)) return true;
  }
  return false;
}

/** The position at which the events that the current text explains begin, if it explains any. */
function explainedFrom(lesson: Lesson): number | undefined {
  const { step, passage, player, content } = lesson;
  if (!lesson.explained && !passage.keepsEvidence) return undefined;
  if (step.is === "task" || lesson.showsVariant) return player.clip?.from;
  if (step.is === "question" || passage.plays) return step.position;

  const earlier = content.steps.slice(0, lesson.at);
  return earlier.findLast(({ run, position }) => run === step.run && position < step.position)
    ?.position;
}

/** Returns the evidence for the current text, while the run rests at the position `to`. */
export function evidenceOf(lesson: Lesson, record: BranchRecord, to: number): Evidence | null {
  const from = explainedFrom(lesson);
  if (from === undefined) return null;

  const { parts } = lesson.setting;
  const decision = decisionIn(record, from, to, parts);
  const expiries = expiriesIn(record, from, to, parts);
  return decision || expiries.length > 0 ? { decision, expiries } : null;
}

/** The last quorum that was reached or vote that was compared, or else the last panel shown. */
function decisionIn(
  record: BranchRecord,
  from: number,
  to: number,
  parts: ReadonlySet<Part>,
): Decision | null {
  let lastShown: Decision | null = null;
  for (let position = to; position >= from; position -= 1) {
    const picture = pictureOf(record, position);
    if (!picture) break;

    // A tally of votes brings along the comparison that explains it.
    const { filled, compared = [] } = picture.frame;
    const [decider] = parts.has("tally") ? filled : compared;
    const selection: Selection = decider ? { kind: "server", sid: decider.sid } : null;
    const decision = { picture, selection };
    if (!hasPanel(decision, parts)) continue;
    if (decider) return decision;
    lastShown ??= decision;
  }
  return lastShown;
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
