// Lays out the chart: its axis, and the period that is marked and dated.
import { type Axis, axisOf, type Mark } from "./axis";
import { formatEnds, formatTime, parseTime, type Time } from "./time";
import type { Incident, Moment, Point } from "./types";

export type Chart = {
  axis: Axis;
  /** The edges of the period, as percentages of the width. */
  left: number;
  right: number;
  /** The times at these edges. An unknown time is empty. */
  ends: [string, string];
  /** Returns true if the line at a position lies within the chart. */
  covers: (position: number) => boolean;
};

type Edge = { position: number; time: Time | null };

const edgeOf = ({ position, time }: Point): Edge => ({ position, time: parseTime(time) });
const markOf = ({ position, time }: Edge): Mark => ({ position, ms: time?.ms ?? null });

/** The period is the incident, or without one the whole chart. */
export function chartOf(moment: Moment, incident: Incident | null): Chart {
  const edges = moment.spans.flatMap(({ from, to }) => [edgeOf(from), edgeOf(to)]);
  edges.sort((a, b) => a.position - b.position);
  const period = incident ? edgesOf(incident) : [edges[0], edges.at(-1)];
  const [from, to] = period.map((edge) => edge && clampToPart(edge, edges, moment));

  const marks = [...(from && to ? [from, to] : []), ...edges].map(markOf);
  const first = from?.position ?? 0;
  const last = to?.position ?? 0;

  // A state that begins with the last line, such as an expiry, needs room after it.
  const end = Math.max(...marks.map(({ position }) => position));
  if (moment.spans.some((span) => span.from.position === end))
    marks.push({ position: end + 1, ms: null });

  // An incident without a duration is not magnified.
  const axis = axisOf(marks, first, incident?.duration_ms ? last : first);
  return {
    axis,
    left: axis.x(first),
    right: axis.x(last),
    ends: labelsOf(from?.time ?? null, to?.time ?? null),
    covers: (position) =>
      marks.some((mark) => mark.position <= position) &&
      marks.some((mark) => mark.position >= position),
  };
}

/** A long chart is shown in parts. Empty lanes beyond a part would look like gaps in the logs. */
function clampToPart(edge: Edge, part: readonly Edge[], { earlier, later }: Moment): Edge {
  const first = part[0] ?? edge;
  const last = part.at(-1) ?? edge;
  if (earlier !== null && edge.position < first.position) return first;
  if (later !== null && edge.position > last.position) return last;
  return edge;
}

function edgesOf({ from, to, start, duration_ms }: Incident): [Edge, Edge] {
  const time = parseTime(start);
  const end = time && duration_ms !== null ? { ...time, ms: time.ms + duration_ms } : null;
  return [
    { position: from, time },
    { position: to, time: end },
  ];
}

function labelsOf(from: Time | null, to: Time | null): [string, string] {
  if (!from) return ["", ""];
  if (!to || to.ms === from.ms) return [formatTime(from, "second"), ""];
  return formatEnds(from, to);
}
