// Finds the actions of the user or the script among the steps of a branch.
import type { Frame, MessageFrame } from "../core/types";
import type { BranchRecord } from "../model/record";
import { isAutomatic, messageIdOf } from "./action-label";

export type RecordedAction = { position: number; at_us: number; line: string; message: MessageFrame | null };

type Scan = { last: Frame | undefined; steps: RecordedAction[] };

/** The timeline asks after every step, so each record is scanned incrementally. */
const scans = new WeakMap<BranchRecord, Scan>();

function actionSteps(record: BranchRecord, end: number): RecordedAction[] {
  let scan = scans.get(record);
  // An action replaces the steps that were computed ahead of it.
  if (!scan?.last || record.frame(scan.last.position) !== scan.last) scan = { last: record.frame(0), steps: [] };
  scans.set(record, scan);
  for (let position = (scan.last?.position ?? 0) + 1; position <= end; position += 1) {
    const frame = record.frame(position);
    if (!frame) break;
    scan.last = frame;
    const { step, at_us } = frame;
    // The actions at time 0 set the run up.
    if (step === null || at_us === 0 || isAutomatic(step)) continue;
    const id = messageIdOf(step);
    const messages = id === undefined ? [] : record.around(position - 1).map(({ flight }) => flight);
    const message = messages.find((other) => other.id === id || other.lane === id) ?? null;
    scan.steps.push({ position, at_us, line: step, message });
  }
  return scan.steps.filter(({ position }) => position <= end);
}

const union = (a: string, b: string): string => [...new Set([...a.split(","), ...b.split(",")])].join(",");

/** Joins two steps of one action, such as `start 1` and `start 2`. Null if they are not. */
function join(a: string, b: string): string | null {
  const pattern = /^([\w-]+) (\w+(?:,\w+)*)(?: from ([\w,]+))?( keep \S+)?$/;
  const [first, second] = [pattern.exec(a), pattern.exec(b)];
  if (a === b) return a;
  if (!first || !second || first[1] !== second[1] || messageIdOf(a)) return null;
  const subjects = `${first[1]} ${union(first[2] ?? "", second[2] ?? "")}`;
  if (!first[3] || !second[3]) return first[3] === second[3] ? subjects : null;
  const objects = union(first[3], second[3]);
  const sidesOverlap = objects.split(",").some((host) => subjects.split(/[ ,]/).includes(host));
  return sidesOverlap ? null : `${subjects} from ${objects}`;
}

/** Returns the actions up to a position. An action that took several steps is at its last one. */
export function recordedActions(record: BranchRecord, end: number): RecordedAction[] {
  const actions: RecordedAction[] = [];
  for (const step of actionSteps(record, end)) {
    const previous = actions.at(-1);
    const continues = previous?.position === step.position - 1 && previous.at_us === step.at_us;
    const line = continues ? join(previous.line, step.line) : null;
    if (line === null) actions.push(step);
    else actions[actions.length - 1] = { ...step, line };
  }
  return actions;
}
