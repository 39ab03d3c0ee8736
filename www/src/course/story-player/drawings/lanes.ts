// The lanes of a story's chart: what the recorded frames say about one host, up to a step.
import { hostName, sidOf } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import { type Deadline, sessionDeadlines } from "../../../engine/model/picture/timer-deadlines";
import type { BranchRecord } from "../../../engine/model/record/branch-record";
import type { Host, SnapshotFrame } from "../../../engine/types";
import { formatSeconds } from "../../../i18n/format";
import { t } from "../../../i18n/t.svelte";
import type { Ink } from "../../../stage/pieces/marks";
import type { ChartDrawing, LaneKind } from "../../stories/drawing-declaration";

/** A point of a curve. `share` is from 0 at the bottom of the lane to 1 at its top. */
export type Level = { at_us: number; share: number };
type Period = { from_us: number; to_us: number };

export type Lane = {
  title: string;
  note?: string;
  ink: Ink;
  dots?: number[];
  bands?: (Period & { text: string })[];
  /** A lane with curves is taller. */
  curves?: Level[][];
  /** How the curves would have continued. */
  forecasts?: Level[][];
  /** The times at which something has failed or succeeded. */
  results?: (Level & { text: string; isHarm: boolean })[];
};

/** The run up to a step, and the host that a lane is about. */
type Past = { record: BranchRecord; position: number; now_us: number; host: Host; name: string };
/** A state that has lasted for a period. `end` is the step that has ended it, if one has. */
type Stay<State> = Period & { state: State; end: number | null };

const LANES: Record<LaneKind, (past: Past) => Lane> = {
  faults: faultLane,
  heartbeats: heartbeatLane,
  "sync-limit": (past) => timerLane(past, "leader"),
  "init-limit": (past) => timerLane(past, "establish"),
  session: (past) => timerLane(past, "session"),
  snapshot: snapshotLane,
  writes: writeLane,
};

/** Returns no lanes if the record lacks heartbeats, which would make the timers seem to run out. */
export function lanesOf({ lanes }: ChartDrawing, record: BranchRecord, picture: Picture): Lane[] {
  const { position } = picture.cursor;
  if (record.lacksSteps(0, position)) return [];
  return lanes.map(({ kind, host }) =>
    LANES[kind]({ record, position, now_us: picture.at_us, host, name: hostName(host, picture) }),
  );
}

/** Divides the past into the periods in which `stateAt` has a state with the same key. */
function staysOf<State>(
  { record, position, now_us }: Past,
  stateAt: (position: number) => State | undefined,
  keyOf: (state: State) => unknown,
): Stay<State>[] {
  const stays: Stay<State>[] = [];
  let open: Stay<State> | undefined;
  for (let step = 0; step <= position; step += 1) {
    const state = stateAt(step);
    if (open && (state === undefined || keyOf(state) !== keyOf(open.state))) {
      open.to_us = record.timeAt(step);
      open.end = step;
      open = undefined;
    }
    if (!open && state !== undefined) {
      open = { state, from_us: record.timeAt(step), to_us: now_us, end: null };
      stays.push(open);
    }
  }
  return stays;
}

function faultLane(past: Past): Lane {
  const { record, host, name } = past;
  const faultAt = (step: number): string | undefined => {
    const server = record.server(sidOf(host) ?? -1, step);
    if (server && !server.up) return t("stage.server.down");
    if ((server ?? record.client(host, step))?.paused) return t("stage.flag.paused");
    const lasting = record.faults(step)?.lasting ?? [];
    const isStalled = lasting.some((one) => one.host === host && one.act === "StallRequests");
    return isStalled ? t("stage.flag.stuck") : undefined;
  };
  const stays = staysOf(past, faultAt, (text) => text);
  const bands = stays.map(({ from_us, to_us, state }) => ({ from_us, to_us, text: state }));
  return { title: name, ink: "ice-edge", bands };
}

/** A client's own heartbeats that have arrived, or those that a server has got from other servers. */
function heartbeatLane({ record, position, host, name }: Past): Lane {
  const isClient = sidOf(host) === null;
  const dots = record.sentBetween(0, position).flatMap(({ flight, end, lost }) => {
    const { family, from, to } = flight;
    const isOwn = isClient ? from === host : to === host && sidOf(from) !== null;
    const hasArrived = end !== null && end <= position && !lost;
    return family === "heartbeat" && isOwn && hasArrived ? record.timeAt(end) : [];
  });
  const title = t(isClient ? "drawing.heartbeats.from" : "drawing.heartbeats.to", { name });
  return { title, ink: isClient ? "m-client" : "m-heartbeat", dots };
}

function deadlineAt({ record, host }: Past, step: number): Deadline | undefined {
  const sid = sidOf(host);
  if (sid !== null) return record.deadline(sid, step) ?? undefined;

  const servers = record.sids.flatMap((one) => record.server(one, step) ?? []);
  const client = record.client(host, step);
  const sessionOf = (): string | undefined => record.lastSession(host, step);
  return client && sessionDeadlines(servers, [client], record.ensemble(step), sessionOf)[0];
}

/** The time that a timer has left. It rises whenever the timer is restarted. */
function timerLane(past: Past, kind: "leader" | "establish" | "session"): Lane {
  const timerAt = (step: number): Deadline | undefined => {
    const deadline = deadlineAt(past, step);
    return deadline?.kind === kind ? deadline : undefined;
  };
  const stays = staysOf(past, timerAt, ({ due_us }) => due_us);
  const longest_us = Math.max(1, ...stays.map(({ state, from_us }) => state.due_us - from_us));

  const curves: Level[][] = [];
  const results: Lane["results"] = [];
  for (const [index, { state, from_us, to_us, end }] of stays.entries()) {
    const { due_us } = state;
    const levels = [from_us, Math.max(from_us, Math.min(due_us, to_us)), to_us].map((at_us) => ({
      at_us,
      share: Math.max(0, due_us - at_us) / longest_us,
    }));
    if (stays[index - 1]?.to_us === from_us) curves.at(-1)?.push(...levels);
    else curves.push(levels);

    const hasFired = end !== null && to_us >= due_us && !timerAt(end);
    if (hasFired)
      results.push({ at_us: to_us, share: 0, text: t(`drawing.fired.${kind}`), isHarm: true });
  }

  const span_us = stays.at(-1)?.state.span_us;
  return {
    title: t(`drawing.timer.${kind}`, { name: past.name }),
    ...(span_us && { note: t(`drawing.span.${kind}`, { time: formatSeconds(span_us, 0) }) }),
    ink: kind === "session" ? "m-client" : "m-heartbeat",
    curves,
    results,
  };
}

/** The share of a snapshot that a server has received. */
function snapshotLane(past: Past): Lane {
  const { record, host, name } = past;
  const transferAt = (step: number): (SnapshotFrame & { ends_us: number }) | undefined => {
    const snapshot = record.server(sidOf(host) ?? -1, step)?.snapshot;
    if (snapshot?.work !== "Receive" || snapshot.ends_us === null) return undefined;
    return { ...snapshot, ends_us: snapshot.ends_us };
  };
  const stays = staysOf(past, transferAt, ({ ends_us }) => ends_us);

  const curves: Level[][] = [];
  const forecasts: Level[][] = [];
  const results: Lane["results"] = [];
  for (const { state, from_us, to_us, end } of stays) {
    const levelAt = (at_us: number): Level => ({
      at_us,
      share: Math.min(1, 1 - (state.ends_us - at_us) / state.total_us),
    });
    const last = levelAt(to_us);
    curves.push([levelAt(from_us), last]);
    forecasts.push([last, levelAt(state.ends_us)]);
    if (end !== null)
      results.push({ ...last, text: `${Math.floor(100 * last.share)}%`, isHarm: last.share < 1 });
  }

  const [first] = stays;
  const note =
    first &&
    t("drawing.snapshot.size", {
      size: formatSize(first.state.bytes),
      time: formatSeconds(first.state.total_us, 0),
    });
  const title = t("drawing.snapshot", { name });
  return { title, ...(note && { note }), ink: "m-sync", curves, forecasts, results };
}

function formatSize(bytes: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"];
  const power = units.findLastIndex((_, index) => index === 0 || bytes >= 1000 ** index);
  return `${Number((bytes / 1000 ** power).toPrecision(3))} ${units[power]}`;
}

/** How long each write of a client has waited, and its result. */
function writeLane(past: Past): Lane {
  const { record, host, name } = past;
  const writeAt = (step: number): string | undefined =>
    record.client(host, step)?.pending.find(({ is_write }) => is_write)?.call;
  const writes = staysOf(past, writeAt, (call) => call).map((stay) => {
    const done = stay.end === null ? [] : (record.client(host, stay.end)?.done ?? []);
    return { ...stay, text: done.find(({ call }) => call === stay.state)?.result };
  });
  // The first write sets the story up. Its OK would seem to belong to the next one.
  const stays = writes.filter(({ text }, index) => index > 0 || text !== "OK");

  const results = stays.flatMap(({ text, to_us }) =>
    text ? { at_us: to_us, share: 0.5, text, isHarm: text !== "OK" } : [],
  );
  const bands = stays.map(({ from_us, to_us }) => ({ from_us, to_us, text: t("drawing.waiting") }));
  return { title: t("drawing.writes", { name }), ink: "m-client", bands, results };
}
