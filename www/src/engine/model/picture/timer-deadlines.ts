// The timers that can change the outcome of a run. Every due time comes from a frame.
import type { ClientFrame, EnsembleFrame, Host, ServerFrame, SessionFrame, Sid } from "../../types";
import { serverHost } from "../hosts";

/**
 * What a host waits for: its `leader`, the end of its attempt to `join` one or to `establish` its
 * own leadership, a `quorum` of followers, a better vote before it can `decide`, a Paxos `retry`, or the expiry of its `session`.
 */
export type DeadlineKind =
  | "leader"
  | "join"
  | "establish"
  | "quorum"
  | "decide"
  | "retry"
  | "session";

export type Deadline = {
  host: Host;
  kind: DeadlineKind;
  due_us: number;
  /** The length of the whole wait. */
  span_us: number;
  /** True if the process that would act on the deadline is paused. */
  frozen: boolean;
  /** True if it is shown even while heartbeats renew it, because a lesson is about it. */
  pinned?: boolean;
};

type Timers = { deadlines: readonly Deadline[]; at_us: number };

/** Heartbeats renew a wait before this share of it has passed. */
const ROUTINE: Record<DeadlineKind, number> = {
  leader: 0.3,
  join: 0.15,
  establish: 0.15,
  quorum: 0.4,
  decide: 0,
  retry: 0,
  session: 0.45,
};
/** Playback takes at least this long to drain a whole ring, in ms at speed 1. */
const DRAIN_MS = 3000;
/** Shorter waits are slow enough in display time. */
const SLOWED_SPAN_US = 1_000_000;
/** Deadlines this close to each other count as firing together. */
const TOGETHER_US = 500_000;

/** The share of a wait that remains, from 1 to 0. */
export const shareLeft = ({ due_us, span_us }: Deadline, at_us: number): number =>
  Math.min(1, Math.max(0, (due_us - at_us) / (span_us || 1)));

/** Whether a wait has lasted longer than it does while all is well. */
export const isRunningOut = (deadline: Deadline, at_us: number): boolean =>
  shareLeft(deadline, at_us) <= 1 - ROUTINE[deadline.kind];

/** The deadline that is running out and fires first. */
export const nextDeadline = (deadlines: readonly Deadline[], at_us: number): Deadline | undefined =>
  deadlines
    .filter((deadline) => !deadline.frozen && isRunningOut(deadline, at_us))
    .sort((a, b) => a.due_us - b.due_us)[0];

/** The deadlines that fire next. The waits that end an election are alike, so one stands for all. */
export function imminentDeadlines({ deadlines, at_us }: Timers): Deadline[] {
  const next = nextDeadline(deadlines, at_us);
  if (!next) return [];
  if (next.kind === "decide") return [next];
  return deadlines.filter(
    (one) => !one.frozen && isRunningOut(one, at_us) && one.due_us <= next.due_us + TOGETHER_US,
  );
}

/** Omits the deadlines of healthy hosts. */
export const notableDeadlines = ({ deadlines, at_us }: Timers): Deadline[] =>
  deadlines.filter((one) => one.pinned ?? isRunningOut(one, at_us));

/** The highest speed at which the next deadline is seen to approach, in simulated µs per ms. */
export function drainRate(deadlines: readonly Deadline[], at_us: number): number {
  const span_us = nextDeadline(deadlines, at_us)?.span_us ?? 0;
  return span_us >= SLOWED_SPAN_US ? span_us / DRAIN_MS : Infinity;
}

/** Whether a LOOKING server has a quorum of votes, and only waits for a better one. */
export const isDeciding = ({ up }: ServerFrame): boolean =>
  up?.timers.some(([timer]) => timer === "Decide") ?? false;

function waitOf({ up, paxos }: ServerFrame): [DeadlineKind, number] | null {
  if (paxos?.up?.timer) return ["retry", paxos.up.timer.due_us];
  for (const [timer, due_us] of up?.timers ?? []) {
    if (timer === "Decide") return ["decide", due_us];
    const leads = up?.role === "Leading";
    if (timer === "Silence") return [leads ? "quorum" : "leader", due_us];
    if (timer === "Join") return [leads ? "establish" : "join", due_us];
  }
  return null;
}

/** Returns a server's deadline after a step at `at_us`. It is `previous` if nothing has changed. */
export function serverDeadline(
  server: ServerFrame,
  at_us: number,
  previous: Deadline | null,
): Deadline | null {
  const wait = waitOf(server);
  if (!wait) return null;
  const [kind, due_us] = wait;
  const isSame = previous?.kind === kind && due_us === previous.due_us;
  if (isSame && server.paused === previous.frozen) return previous;
  // A wait that is cut very short keeps its scale, so that its ring drops and does not refill.
  // A new leader's change from `initLimit` to `syncLimit` is no cause for alarm.
  const isRenewed =
    previous?.kind !== kind ||
    due_us > previous.due_us ||
    (!isSame && due_us - at_us > previous.span_us / 3);
  const span_us = isRenewed ? due_us - at_us : previous.span_us;
  return { host: serverHost(server.sid), kind, due_us, span_us, frozen: server.paused };
}

/** The leader's deadline for each client's session. `sessionOf` also knows that of a crashed client. */
export function sessionDeadlines(
  servers: readonly ServerFrame[],
  clients: readonly ClientFrame[],
  ensemble: EnsembleFrame | null,
  sessionOf: (host: Host) => string | undefined,
): Deadline[] {
  const rank = (sid: Sid): number => Number(sid === ensemble?.leader);
  const ordered = [...servers].sort((a, b) => rank(b.sid) - rank(a.sid));
  const [first, ...others] = ordered.filter(({ up }) =>
    up?.sessions.some((one) => one.expires_us !== null),
  );
  // A second ensemble has a leader of its own, which is not deposed.
  const trackers = first ? [first, ...others.filter(({ deposed }) => !deposed)] : [];
  return clients.flatMap(({ host }): Deadline[] => {
    const sessionOn = ({ up }: ServerFrame): SessionFrame | undefined =>
      up?.sessions.find(({ id }) => id === sessionOf(host));
    const tracker = trackers.find(sessionOn);
    const session = tracker && sessionOn(tracker);
    if (!tracker || !session?.expires_us) return [];
    const span_us = session.timeout_ms * 1000;
    return [{ host, kind: "session", due_us: session.expires_us, span_us, frozen: tracker.paused }];
  });
}
