// The parts of a run that an image of the diagram can show.
import { hostName } from "../../engine/model/hosts";
import { formatTime } from "../../stage/diagram/names";
import { defaultStart, type Start, startsBefore } from "../../stage/diagram/start-step";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { messageName } from "../../stage/pieces/message";
import { actionLabel } from "../timeline/action-label";
import { firstOwnAction } from "../transcript/stops";

/** The position from which the image runs to the cursor, or the diagram as it is on screen. */
export type DiagramRange = number | "screen";

/** The number of recent starts that are offered. */
const STARTS_MAX = 20;

export function diagramRanges(
  lab: LabView,
  onScreen?: Element,
): { options: { value: DiagramRange; label: string }[]; preferred: DiagramRange } {
  const record = lab.recording?.record;
  const starts = record ? startsBefore(record, lab.position) : [];
  const timeOf = (position: number): number => lab.frameAt(position)?.at_us ?? 0;
  const own = record ? firstOwnAction(record, lab.position, "start") : 0;
  const ownStart = own > 0 ? starts.find(({ position }) => position >= own) : undefined;
  const first = ownStart?.position ?? (record ? defaultStart(record, starts) : 0);
  const from = timeOf(first) === 0 ? 0 : first;
  const describe = (start: Start): string => {
    if (!("request" in start)) {
      return actionLabel(start.details, start.message, lab.stepPicture ?? { servers: [] });
    }
    const { request } = start;
    const words = [hostName(request.from, lab.stepPicture), messageName(request), request.path];
    return words.filter(Boolean).join(" ");
  };
  const offered = starts.filter(
    ({ position }, index) =>
      timeOf(position) > 0 &&
      starts[index - 1]?.position !== position &&
      (position === from || index >= starts.length - STARTS_MAX),
  );
  const options = [
    ...(onScreen ? [{ value: "screen" as const, label: t("diagram.range.screen") }] : []),
    ...offered.reverse().map((start) => ({
      value: start.position,
      label: t("diagram.range.from", {
        event: describe(start),
        time: formatTime(timeOf(start.position)),
      }),
    })),
    { value: 0, label: t("diagram.range.all") },
  ];
  // Only the screen has a table, a comparison, or a message's causes.
  return {
    options,
    preferred: onScreen?.querySelector("[data-export-as-shown]") ? "screen" : from,
  };
}
