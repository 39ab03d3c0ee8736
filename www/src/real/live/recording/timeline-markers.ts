// The labels that a recording adds to the timeline. Most faults already have one, as actions.
import type { Marker, MarkerKind } from "../../../engine/types";
import { shorten } from "../../../i18n/format-fields";
import { t } from "../../../i18n/t.svelte";
import type { Replay } from "../../../engine/model/commands/run-backend";
import type { PhaseSpan } from "../../../engine/model/record/phases-and-outages";
import { markerText } from "./wording";

const LABELED: readonly MarkerKind[] = ["mark", "expire", "expired", "race"];
const LABEL_LENGTH_MAX = 32;
/** From this many steps on, an election is too narrow on the track to find without a label. */
const LONG_STEPS = 5_000;

/** `first` is the first step of the window, and `end` the last position that was recorded. */
export function ticksOf(
  markers: readonly Marker[],
  phases: readonly PhaseSpan[],
  first: number,
  end: number,
): Replay["ticks"] {
  const labeled = markers
    .filter(({ kind, step }) => LABELED.includes(kind) && step >= first && step <= first + end)
    .map((marker) => ({
      position: marker.step - first,
      label: markerText(marker, (text) => shorten(text, LABEL_LENGTH_MAX)),
      isFault: marker.kind !== "mark",
    }));
  const elections = phases
    .filter(({ phase }) => phase === "election" && end >= LONG_STEPS)
    .map(({ from: { position } }) => ({
      position,
      label: t("recording.marker.election"),
      isFault: false,
    }));
  return [...labeled, ...elections];
}
