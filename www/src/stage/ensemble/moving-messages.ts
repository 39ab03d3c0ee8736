// Places the messages of one picture after another. During playback, each message continues from
// where it has got to. A new search could move it back along its link, to where its label has room.
import type { FlightNow, Picture } from "../../engine/model/picture/picture";
import type { MessageForm } from "../pieces/message";
import { shareAt, traveledBy } from "./message-glide";
import { type PlacedMessage, placeMessages } from "./message-positions";
import type { Course, MessageOptions } from "./message-requests";
import type { Scene } from "./scene-items";

type Moment = Pick<Picture, "flights" | "cursor"> & { isMoving: boolean };
type Placement = Omit<Moment, "flights"> & { messages: PlacedMessage[]; continues: boolean };
type Placer = (scene: Scene, moment: Moment, options: MessageOptions) => PlacedMessage[];

/** How much a form shows: a message, its name too, or also its payload. */
const DETAIL: Record<MessageForm, number> = { token: 1, slim: 2, name: 2, full: 3 };

const detailOf = (messages: readonly PlacedMessage[]): number =>
  messages.reduce((sum, { form }) => sum + DETAIL[form], 0);

/** Returns a function that remembers its last placement. */
export function messagePlacer(): Placer {
  let last: Placement | undefined;
  return (scene, { flights, cursor, isMoving }, options) => {
    // Messages also stay where playback has stopped. After a seek, no course continues.
    const hasStopped = last && (last.isMoving || (last.continues && last.cursor === cursor));
    const continues = isMoving || Boolean(hasStopped);
    const courses = last && continues ? coursesOf(last, flights) : undefined;

    let messages = placeMessages(scene, flights, { ...options, courses });
    if (courses && !isMoving) {
      // A picture at rest is read, so it must not show less than it does after a seek.
      const afterSeek = placeMessages(scene, flights, options);
      if (detailOf(afterSeek) > detailOf(messages)) messages = afterSeek;
    }
    last = { messages, cursor, isMoving, continues };
    return messages;
  };
}

function coursesOf(last: Placement, flights: readonly FlightNow[]): Map<string, Course> {
  const courses = new Map<string, Course>();
  for (const placed of last.messages) {
    const { message, form, progress } = placed;
    const share = shareAt(placed, last.isMoving ? traveledBy(placed, flights) : 0);
    courses.set(message.id, { share, form, progress });
  }
  return courses;
}
