// Paces the front door's run, so that each caption stays until it can have been read, with the
// messages that it is about.
import { readingMs } from "../../i18n/reading-time";
import type { LabView } from "../../engine/model/api";
import { type FlightNow, type Picture, pictureAt } from "../../engine/model/picture/picture";
import { QUIET_US } from "../../engine/model/playback/playback-speed";
import type { Playback } from "../../engine/model/playback/playback.svelte";
import type { Plan } from "../../engine/model/playback/segment-player";
import { playSlice, SLICE_MS } from "../../engine/model/playback/step-plans";
import { writtenValue } from "../../stage/pieces/plain-message";

/** The share of its reading time for which a caption stays at least. */
const READING_SHARE = 0.7;
/** The rates in display ms per ms. Playback pauses instead of going below `slowest`. */
const RATES = { slowest: 0.6, votes: 0.7, messages: 1, unseen: 8 };
/** The highest speed at which idle time is skipped, in simulated µs per ms. */
const IDLE_RATE = 2000;
/** A caption that lasts for more stops than this needs no slowing down. */
const STOPS_AHEAD_MAX = 120;

/** Whether a server that can reach a quorum has yet to serve. */
export const isRecovering = ({ servers, faults }: Picture): boolean =>
  servers.some(({ sid, up }) => up && !up.serving && !faults?.away?.includes(sid));

/** Only the votes of an election and the messages of a write are shown. */
export function shownFlights(picture: Picture): FlightNow[] {
  const { flights, servers, ensemble, clients } = picture;
  const isWriting = clients.some(({ pending }) => pending.length > 0);
  return flights.filter(({ flight }) => {
    // A follower that has not noticed the crash yet still names its old leader.
    if (flight.vote)
      return (
        ensemble?.phase === "election" && servers.some(({ sid, up }) => up && sid === flight.ballot)
      );
    if (flight.family === "client") return isWriting && ensemble?.phase === "broadcast";
    const isAck = flight.kind === "ACK" && flight.family === "broadcast";
    return isAck || writtenValue(flight, servers) !== undefined;
  });
}

/** `end` is the stop with the next caption, as known from a record of `length` steps. */
type ShownCaption = { caption: string; readingLeft: number; end: number | null; length: number };

export class CaptionPace {
  readonly #lab: LabView;
  readonly #captionOf: (picture: Picture) => string;
  #shown: ShownCaption | null = null;
  #editCount = -1;

  constructor(lab: LabView, captionOf: (picture: Picture) => string) {
    this.#lab = lab;
    this.#captionOf = captionOf;
  }

  /** Returns the rate for a frame of `ms`, in display ms per ms. */
  rate(ms: number): number {
    const { stepPicture, picture, recording, displayNow } = this.#lab;
    if (!stepPicture || !picture || !recording) return RATES.messages;

    const shown = this.#shownAt(stepPicture, recording.record.length);
    const { end, readingLeft } = shown;
    shown.readingLeft -= ms;
    const fastest = fastestRate(picture);
    if (end === null) return Math.min(fastest, RATES.messages);
    if (readingLeft <= 0) return fastest;

    const rate = (recording.timeMap.at(end) - displayNow) / readingLeft;
    // The caption is read first, and the messages travel afterwards.
    return rate < RATES.slowest ? 0 : Math.min(rate, fastest);
  }

  #shownAt(picture: Picture, length: number): ShownCaption {
    const caption = this.#captionOf(picture);
    if (this.#shown?.caption !== caption) {
      const readingLeft = READING_SHARE * readingMs(caption);
      this.#shown = { caption, readingLeft, end: null, length: 0 };
    }

    // An action changes the steps ahead, and the simulator adds to them.
    const shown = this.#shown;
    if (shown.length !== length || this.#editCount !== this.#lab.editCount) {
      shown.end = this.#endOf(caption);
      shown.length = length;
      this.#editCount = this.#lab.editCount;
    }
    return shown;
  }

  /** Returns the next stop that has another caption. */
  #endOf(caption: string): number | null {
    const { recording, cursor } = this.#lab;
    if (!recording) return null;

    const { record, timeMap } = recording;
    let position = timeMap.stopAfter(cursor.position);
    for (let count = 0; position !== null && count < STOPS_AHEAD_MAX; count += 1) {
      const place = { ...cursor, position, fraction: 0 };
      const picture = pictureAt(record, place, { heartbeats: false, reducedMotion: false });
      if (picture && this.#captionOf(picture) !== caption) return position;
      position = timeMap.stopAfter(position);
    }
    return null;
  }
}

/** Without a pace, it plays in display time. It rests after a long silence. */
export function* playDoor(playback: Playback, pace: CaptionPace | null): Plan {
  const { timeMap } = playback;
  if (!timeMap) return;
  const start_us = timeMap.time(playback.cursor);
  const silence_us = (): number =>
    timeMap.time(playback.cursor) - Math.max(start_us, timeMap.timeAt(timeMap.lastEvent));
  while (!playback.atEnd && silence_us() < QUIET_US)
    yield* playSlice(playback, pace?.rate(SLICE_MS) ?? 1, IDLE_RATE);
  playback.rest();
}

function fastestRate(picture: Picture): number {
  const moving = shownFlights(picture).filter(({ cut }) => !cut);
  if (moving.some(({ flight }) => flight.vote)) return RATES.votes;
  return moving.length === 0 && isRecovering(picture) ? RATES.unseen : RATES.messages;
}
