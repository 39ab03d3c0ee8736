// Chooses the beats of a screen that declares none: its faults and its most important events.
import { Importance } from "../../../i18n/caption-priority";
import { type Cue, cueParts, cuesOf } from "../../lesson/caption-cues";
import { OUTLINE_PACE } from "../../lesson/playback-pace";
import {
  type Beat,
  deliveredAt,
  endOfReaction,
  occurrenceOf,
  type Stretch,
  travelOf,
} from "./find-beats";

function rankOf({ actions, events }: Cue): number {
  const [action] = actions;
  if (!action) return Math.max(...events.map(({ item }) => item.importance));
  const { category } = action.details;
  return category === "fault" || category === "repair" ? Importance.Critical : Importance.Minor;
}

/** Of equally important events, the later ones are kept, because the text describes the end. */
export function defaultBeats(whole: Stretch, limit: number): Beat[] {
  const { record } = whole;
  const cues = cuesOf(record, [whole.after, whole.to], OUTLINE_PACE, false)
    .sort((a, b) => rankOf(b) - rankOf(a) || b.position - a.position)
    .slice(0, limit)
    .sort((a, b) => a.position - b.position);

  const stepsOf = ({ actions, events }: Cue): { position: number; host: string | undefined }[] => [
    ...actions.map(({ position }) => ({ position, host: undefined })),
    ...events.map(({ position, item }) => ({ position, host: item.host })),
  ];

  const beats: Beat[] = [];
  for (const [index, cue] of cues.entries()) {
    const stretch = { ...whole, after: beats.at(-1)?.end ?? whole.after };
    const steps = stepsOf(cue);
    const passages = steps.flatMap(({ position }) =>
      deliveredAt(record, position).map((life) => ({ life, position })),
    );
    const cause = travelOf(stretch, passages) ?? occurrenceOf(stretch, steps);
    if (!cause) continue;

    const next = cues[index + 1];
    const to = next ? (stepsOf(next)[0]?.position ?? next.position) - 1 : whole.to;
    const end = endOfReaction({ record, after: cause.contact, to }, cause.actors);
    beats.push({ ...cause, end, terms: [], caption: () => cueParts(record, cue, OUTLINE_PACE) });
  }
  return beats;
}
