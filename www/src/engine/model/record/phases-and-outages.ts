// The phases and outages of a branch, as spans for the timeline and the event list.
import type {
  EnsembleFrame,
  EnsemblePhase,
  Epoch,
  OutageFrame,
  ServerFrame,
  Sid,
} from "../../types";

/** A point on a branch: the step count, simulated time, and the track coordinate (display time). */
export type Point = { position: number; at_us: number; display_ms: number };

/** A range of steps. It includes the step at `from` and, only if it is `open`, the one at `to`. */
export type Span = {
  from: Point;
  to: Point;
  /** True if the span continues past the end of the range. */
  open: boolean;
};

/** The simulator's `sync` includes discovery, which the timeline shows separately. */
export type TimelinePhase = EnsemblePhase | "discovery";

export type PhaseSpan = Span & { phase: TimelinePhase; leader: Sid | null; epoch: Epoch | null };

/** A period in which no leader can commit. */
export type Outage = Span & {
  /** True if the outage has ended without an election: the same leader continues in its epoch. */
  stall: boolean;
};

/** The part of the ensemble's state that delimits phases. */
export type PhaseState = Pick<EnsembleFrame, "leader" | "epoch" | "available"> & {
  phase: TimelinePhase;
};

export type PhaseChange = { at: Point; state: PhaseState };

/** `leader` is the state of the server that the ensemble's phase refers to. */
export function phaseStateOf(ensemble: EnsembleFrame, leader: ServerFrame | undefined): PhaseState {
  const isDiscovery = ensemble.phase === "sync" && leader?.up?.phase === "Discovery";
  return isDiscovery ? { ...ensemble, phase: "discovery" } : ensemble;
}

export const isSamePhase = (a: PhaseState, b: PhaseState): boolean =>
  a.phase === b.phase &&
  a.leader === b.leader &&
  a.epoch === b.epoch &&
  a.available === b.available;

const FAULT_PHASES: readonly TimelinePhase[] = [
  "no-quorum",
  "leader-lost",
  "leader-silent",
  "leader-cut-off",
];

export function phaseSpans(changes: readonly PhaseChange[], end: Point): PhaseSpan[] {
  const spans: PhaseSpan[] = [];
  for (const { at, state } of changes) {
    const { phase, leader, epoch } = state;
    // An action on several servers takes several steps. Omit the phases that lie between them.
    const previous = spans.at(-1);
    const isInstant = previous?.from.at_us === at.at_us && FAULT_PHASES.includes(previous.phase);
    const from = (isInstant ? spans.pop()?.from : undefined) ?? at;
    const last = spans.at(-1);
    // A leader chooses its epoch during discovery.
    const isSameEpoch = epoch === null || (last?.epoch ?? epoch) === epoch;
    if (last?.phase === phase && last.leader === leader && isSameEpoch) {
      Object.assign(last, { epoch: last.epoch ?? epoch, to: end, open: true });
    } else {
      if (last) Object.assign(last, { to: from, open: false });
      spans.push({ phase, leader, epoch, from, to: end, open: true });
    }
  }
  return spans;
}

/** Places the simulator's outages on the timeline. One that lasts extends to `end`. */
export function placeOutages(
  outages: readonly OutageFrame[],
  pointAt: (position: number) => Point,
  end: Point,
): Outage[] {
  return outages.map(({ from, from_us, to, is_stall }) => ({
    from: { ...pointAt(from), at_us: from_us },
    to: to === null ? end : pointAt(to),
    open: to === null,
    stall: is_stall,
  }));
}
