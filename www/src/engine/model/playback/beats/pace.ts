// The two paces of beats. Times are in ms at speed 1.
import type { Beat } from "../../record/beats";

export type BeatPace = {
  /** If true, motion does not wait for the reader, because the lines stay in a transcript. */
  flows: boolean;
  hop_ms: number;
  /** The time between two tokens on the same link. */
  queue_ms: number;
  /** The time between two tokens that reach one host on different links. */
  turn_ms: number;
  /** The time in which timers run down. */
  wait_ms: number;
  /** The same for a timer that is shorter than a wait, such as that for a better vote. */
  shortWait_ms: number;
  /** The time for which motion stops to show the result of a beat. */
  holdOf: (beat: Beat) => number;
};

export const BEAT_BY_BEAT: BeatPace = {
  flows: false,
  hop_ms: 900,
  queue_ms: 350,
  turn_ms: 0,
  wait_ms: 2_000,
  shortWait_ms: 1_200,
  holdOf: () => 0,
};

const RESULTS: Partial<Record<Beat["kind"], number>> = { vote: 1_200, election: 500, commit: 400 };
const DISCARD_MS = 900;

export const FLOW: BeatPace = {
  flows: true,
  hop_ms: 720,
  queue_ms: 420,
  turn_ms: 220,
  wait_ms: 1_500,
  shortWait_ms: 400,
  holdOf: ({ kind, sentences }) =>
    sentences.some(({ key }) => key === "phase.discards") ? DISCARD_MS : (RESULTS[kind] ?? 0),
};
