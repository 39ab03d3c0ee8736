// Selects the actions that a scenario's track labels, and joins the simultaneous ones.
import type { ActionAt } from "../../engine/model/api";
import type { RunOutline } from "../../engine/model/record/outline";
import type { ActionDetails, ActionTarget, NamedHosts } from "../../engine/types";

/** A script uses these only to arrange the order of messages. */
const HELPERS = ["hold", "release", "retime"];
const CRASHES = ["crash", "power-off", "torn-write", "lose-sectors"];
const STARTUP = ["start", "connect"];

const isServerCrash = ({ keyword, target }: ActionDetails): boolean =>
  CRASHES.includes(keyword) && target.is === "hosts";

/** A client's recipe can have the same keyword. */
const isHelper = ({ keyword, category }: ActionDetails): boolean =>
  HELPERS.includes(keyword) && category !== "request";

/** `timeAt` returns the simulated time of a position. */
export function scenarioActions(
  actions: readonly ActionAt[],
  { setupEnd, scriptEnd, screens }: RunOutline,
  timeAt: (position: number) => number,
): ActionAt[] {
  const crashes = actions.filter(({ details }) => isServerCrash(details));
  const crashTimes = new Set(crashes.map(({ position }) => timeAt(position)));

  function isLabeled({ position, details }: ActionAt): boolean {
    if (position > scriptEnd) return true;

    const { keyword, category } = details;
    const at_us = timeAt(position);
    if (category === "automatic" || isHelper(details)) return false;
    if (keyword === "drop" && crashTimes.has(at_us)) return false;
    if (at_us === 0 && STARTUP.includes(keyword)) return false;
    if (position > setupEnd) return true;
    // The faults at either end of the setup are the conditions that the scenario is about.
    return category !== "request" && (at_us === 0 || at_us === timeAt(setupEnd));
  }

  const isOneEvent = (first: number, second: number): boolean =>
    timeAt(first) === timeAt(second) && !screens.some((at) => first <= at && at < second);

  return joinRuns(actions.filter(isLabeled), isOneEvent);
}

/** Joins neighboring actions that differ only in a host, if `isOneEvent` holds for their steps. */
export function joinRuns(
  actions: readonly ActionAt[],
  isOneEvent: (first: number, second: number) => boolean,
): ActionAt[] {
  const result: ActionAt[] = [];
  for (const action of actions) {
    const last = result.at(-1);
    const joined =
      last && isOneEvent(last.position, action.position)
        ? joinActions(last.details, action.details)
        : null;
    if (joined !== null) result.pop();
    result.push({ ...action, details: joined ?? action.details });
  }
  return result;
}

/** Returns one action for two that differ only in a host, such as `crash 1,2`, or else null. */
export function joinActions(first: ActionDetails, second: ActionDetails): ActionDetails | null {
  const isAlike =
    first.keyword === second.keyword &&
    first.values === second.values &&
    first.duration_us === second.duration_us;
  const target = isAlike ? joinTargets(first.target, second.target) : null;
  return target && { ...first, target };
}

function joinTargets(first: ActionTarget, second: ActionTarget): ActionTarget | null {
  if (first.is === "direction" && second.is === "direction") {
    const isSameSource = isSameHost(first.hosts, second.hosts);
    if (isSameSource === isSameHost(first.others, second.others)) return null;
    return isSameSource
      ? { ...first, others: [...first.others, ...second.others] }
      : { ...first, hosts: [...first.hosts, ...second.hosts] };
  }

  const isOnHosts = first.is === "hosts" && second.is === "hosts";
  const isOnPort = first.is === "port" && second.is === "port";
  if ((!isOnHosts && !isOnPort) || isSameHost(first.hosts, second.hosts)) return null;
  const hosts = [...first.hosts, ...second.hosts];
  return hosts.every(({ is }) => is === "server" || is === "client") ? { ...first, hosts } : null;
}

/** True if both lists consist of the same single host. */
const isSameHost = (some: readonly NamedHosts[], others: readonly NamedHosts[]): boolean =>
  some.length === 1 && JSON.stringify(some) === JSON.stringify(others);
