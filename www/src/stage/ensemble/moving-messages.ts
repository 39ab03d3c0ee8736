// Shows the messages of one picture after another. During playback they are on their journeys, and at
// rest they are placed so that nothing overlaps. Each continues from where it was last drawn.
import type { FlightNow, Picture } from "../../engine/model/picture/picture";
import type { MessageForm } from "../pieces/message";
import {
  type Earlier,
  hasDeparted,
  isJourney,
  type Journey,
  placeAt,
  planJourneys,
  type ShownMessage,
} from "./message-journeys";
import { type PlacedMessage, placeMessages } from "./message-positions";
import type { MessageOptions } from "./message-requests";
import type { Scene } from "./scene-items";

type Moment = Pick<Picture, "flights" | "cursor"> & { isMoving: boolean };
type Placement = Moment &
  Pick<MessageOptions, "selected" | "reached"> & { messages: ShownMessage[] };
type Placer = (scene: Scene, moment: Moment, options: MessageOptions) => ShownMessage[];

/** How much a form shows: a message, its name too, or also its payload. */
const DETAIL: Record<MessageForm, number> = { token: 1, slim: 2, name: 2, full: 3 };

const detailOf = (messages: readonly PlacedMessage[]): number =>
  messages.reduce((sum, { form }) => sum + DETAIL[form], 0);

/** Returns a function that remembers its last placement. */
export function messagePlacer(): Placer {
  let last: Placement | undefined;
  return (scene, moment, options) => {
    const { flights, cursor, isMoving } = moment;
    const earlier = earlierOf(last, flights);
    const { selected } = options;
    if (isMoving) {
      const journeys = planJourneys(scene, flights, selected, earlier);
      const before = last?.selected === selected ? last : undefined;
      const messages = journeys.map((journey) => stillResting(journey, flights, before) ?? journey);
      last = { ...moment, messages, selected };
      return messages;
    }

    // Messages stay where playback has stopped, until a seek.
    const kept = last?.cursor === cursor ? last.reached : undefined;
    const reached = last?.isMoving ? sharesOf(earlier) : kept;
    let messages = placeMessages(scene, flights, options);
    if (reached?.size) {
      // A picture at rest is read, so it must not show less than it does after a seek.
      const continued = placeMessages(scene, flights, { ...options, reached });
      if (detailOf(continued) >= detailOf(messages)) messages = continued;
    }
    last = { ...moment, messages, selected, reached };
    return messages;
  };
}

/** A message keeps its form and place of rest until it moves, or until its state or its link changes. */
function stillResting(
  { message, track }: Journey,
  flights: readonly FlightNow[],
  last: Placement | undefined,
): ShownMessage | undefined {
  const shown = last?.messages.find((one) => one.message.id === message.id);
  if (!last || !shown || isJourney(shown) || hasDeparted(flights, shown)) return undefined;

  const [before, now] = [last.flights, flights].map((all) =>
    all.find(({ flight }) => flight.id === message.id),
  );
  const isUnchanged =
    before?.held === now?.held && before?.cut === now?.cut && before?.lost === now?.lost;
  // The messages that it counts get journeys of their own.
  return isUnchanged && shown.track === track && shown.stacked.length === 0 ? shown : undefined;
}

/** The messages that are still in flight, by id. Those on a journey have moved on with their progress. */
function earlierOf(
  last: Placement | undefined,
  flights: readonly FlightNow[],
): Map<string, Earlier> {
  const earlier = new Map<string, Earlier>();
  const current = new Map(flights.map((now) => [now.flight.id, now]));
  for (const shown of last?.messages ?? []) {
    const now = current.get(shown.message.id);
    if (!now) continue;
    const progress = isJourney(shown) ? now.progress : shown.progress;
    earlier.set(shown.message.id, { shown, progress });
  }
  return earlier;
}

function sharesOf(earlier: ReadonlyMap<string, Earlier>): Map<string, number> {
  return new Map(
    [...earlier].map(([id, { shown, progress }]) => [id, placeAt(shown, progress).share]),
  );
}
