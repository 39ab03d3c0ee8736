// Selects the actions that a scenario's track labels, and joins the simultaneous ones.
import type { ActionAt } from "../../engine/model/api";
import type { RunOutline } from "../../engine/model/record/outline";
import { isAutomatic, isRequest } from "./action-label";

/** A script uses these only to arrange the order of messages. */
const HELPER = /^(hold|release|retime)( |$)/;
const CRASH = /^(crash|power-off|torn-write|lose-sectors) /;
const STARTUP = /^start |^\S+: connect/;

/**
 * The forms in which an action names a host that could also be a list: the only subject, the
 * target of a link, and its source. The groups are the text before it, the host and the rest.
 */
const HOST_LISTS = [
  /^((?!reset )[\w-]+ )((?:[A-Za-z]*\d+,?)+)((?! from )(?: .*)?)$/,
  /^([\w-]+ \w+->)([\w,]+)(.*)$/,
  /^([\w-]+ )([\w,]+)(->\w+(?: .*)?)$/,
];

/** `timeAt` returns the simulated time of a position. */
export function scenarioActions(
  actions: readonly ActionAt[],
  { setupEnd, scriptEnd, moments }: RunOutline,
  timeAt: (position: number) => number,
): ActionAt[] {
  const crashes = actions.filter(({ line }) => CRASH.test(line));
  const crashTimes = new Set(crashes.map(({ position }) => timeAt(position)));

  function isLabeled({ position, line }: ActionAt): boolean {
    if (position > scriptEnd) return !line.startsWith("wait ");

    const at_us = timeAt(position);
    if (isAutomatic(line) || HELPER.test(line)) return false;
    if (line.startsWith("drop ") && crashTimes.has(at_us)) return false;
    if (at_us === 0 && STARTUP.test(line)) return false;
    if (position > setupEnd) return true;
    // The faults at either end of the setup are the conditions that the scenario is about.
    return !isRequest(line) && (at_us === 0 || at_us === timeAt(setupEnd));
  }

  const isOneEvent = (first: number, second: number): boolean =>
    timeAt(first) === timeAt(second) && !moments.some((at) => first <= at && at < second);

  const labeled: ActionAt[] = [];
  for (const action of actions.filter(isLabeled)) {
    const last = labeled.at(-1);
    const joined =
      last && isOneEvent(last.position, action.position) ? joinLines(last.line, action.line) : null;
    if (joined !== null) labeled.pop();
    labeled.push({ ...action, line: joined ?? action.line });
  }
  return labeled;
}

/** Returns one line for two that differ only in a host, such as `crash 1,2`, or else null. */
export function joinLines(first: string, second: string): string | null {
  for (const form of HOST_LISTS) {
    const [, before, hosts, after] = form.exec(first) ?? [];
    const other = form.exec(second);
    if (!other || other[1] !== before || other[3] !== after || other[2] === hosts) continue;
    return `${before}${hosts},${other[2]}${after}`;
  }
  return null;
}
