// Words what `zablab watch` has observed.
import { currentLanguage, t } from "../../../i18n/t.svelte";
import {
  type Change,
  type Condition,
  isMode,
  type Mode,
  type Silence,
  type Watched,
  type WatchedServer,
} from "./watched-types";

/** A line of the transcript. `key` stays the same when earlier lines are dropped. */
export type Line = { key: string; at: number; state: Condition["state"]; text: string };

/** A server whose id is unknown is called by its address. */
export function nameOf(server: WatchedServer | undefined): string {
  if (!server) return "";
  return server.id === null ? server.address : `S${server.id}`;
}

export const stateName = (state: Condition["state"]): string =>
  t(`watch.state.${state ?? "unobserved"}`);

/** What a state shows, and what it leaves open. */
export const explainState = (state: Mode | Silence): string => t(`watch.explain.${state}`);

export const formatClock = (at: number): string =>
  new Date(at).toLocaleTimeString(currentLanguage(), { hourCycle: "h23" });

/** Adds the date to a time that is not of today. */
export function formatMoment(at: number): string {
  const date = new Date(at);
  if (date.toDateString() === new Date().toDateString()) return formatClock(at);
  const day = date.toLocaleDateString(currentLanguage(), { month: "short", day: "numeric" });
  return `${day} ${formatClock(at)}`;
}

export function verdictOf({ quorum, servers, leader, epoch, members }: Watched): string {
  const { verdict, serving, voters } = quorum;
  return t(`watch.verdict.${verdict}`, {
    server: nameOf(servers.find(({ address }) => address === leader)),
    epoch: String(epoch),
    count: t(members ? "watch.count.voters" : "watch.count.listed", { serving, voters }),
  });
}

/** The state of each server at the start, and then the changes. */
export function linesOf({ servers, timeline }: Watched): Line[] {
  const { since, initial, dropped, changes } = timeline;
  const first = initial.map((condition, index) => ({
    key: `server ${index}`,
    at: since,
    state: condition.state,
    text: conditionText(nameOf(servers[index]), condition),
  }));
  const later = changes.map((change, index) => ({
    key: String(dropped + index),
    at: change.at,
    state: change.to.state,
    text: changeText(change, servers),
  }));
  return [...first, ...later];
}

function conditionText(server: string, { state, epoch }: Condition): string {
  if (state === null) return t("watch.line.unobserved", { server });
  if (isMode(state)) return t(`watch.line.${state}`, { server, epoch: String(epoch) });
  return t("watch.line.noAnswer", { server, cause: stateName(state) });
}

function changeText(change: Change, servers: readonly WatchedServer[]): string {
  const { from, to, succeeds } = change;
  const server = nameOf(servers[change.server]);
  if (succeeds) {
    return t("watch.line.successor", {
      server,
      epoch: String(to.epoch),
      // Rounded up, so that it stays an upper bound.
      seconds: (Math.ceil(succeeds.withinMs / 100) / 10).toFixed(1),
      previous: nameOf(servers[succeeds.server]),
      previousEpoch: String(succeeds.epoch),
    });
  }
  if (isMode(from.state) && to.state !== null && !isMode(to.state))
    return t("watch.line.stopped", { server, cause: stateName(to.state) });
  return conditionText(server, to);
}
