// The current vote of each LOOKING server, as a curved arrow to its candidate or a loop to itself.
import type { Host, ServerFrame } from "../../engine/types";
import { serverHost } from "../../engine/model/hosts";
import type { Mark, Point } from "../pieces/marks";
import { cachePer } from "../../ui/cache";
import { between, distance, linePath } from "./geometry";
import type { Cell, Layout } from "./layout";
import { pointBeside, trackBetween } from "./link-routes";

/** `points` runs from the voter to the tip of the arrow. */
export type VoteArrow = { from: Host; to: Host; points: Point[]; marks: Mark[] };

const SAMPLES = 28;
/** The part of a line from one piece to another that is further than `reach` from both. */
function shaftOf(along: (share: number) => Point, reach: number): Point[] {
  // Finds where the line leaves a piece, so that all arrows end equally close to theirs.
  const edge = (start: number, step: number): number => {
    const center = along(start);
    let share = start;
    while (Math.abs(share - start) < 0.5 && distance(along(share), center) < reach) share += step;
    return share;
  };
  const first = edge(0, 0.005);
  const last = edge(1, -0.005);
  return Array.from({ length: SAMPLES }, (_, index) =>
    along(first + ((last - first) * index) / (SAMPLES - 1)),
  );
}

function loop({ anchor, loopAngle }: Cell, reach: number): Point[] {
  const angle = (loopAngle * Math.PI) / 180;
  const radius = reach * 0.42;
  const away = reach + radius * 0.55;
  const center = { x: anchor.x + away * Math.cos(angle), y: anchor.y + away * Math.sin(angle) };
  return Array.from({ length: SAMPLES }, (_, step) => {
    const turn = angle + (step / (SAMPLES - 1) - 0.5) * 4.5;
    return { x: center.x + radius * Math.cos(turn), y: center.y + radius * Math.sin(turn) };
  });
}

const routes = cachePer<VoteArrow>(100);

export function voteArrows(layout: Layout, servers: readonly ServerFrame[]): VoteArrow[] {
  const reach = layout.metrics.piece * 0.5;
  // An arrow swings out from its link only as far as the link keeps from the other pieces.
  const room = layout.metrics.zone / 2 - reach;
  return servers.flatMap(({ sid, up }) => {
    if (up?.role !== "Looking" || !up.vote) return [];
    const from = serverHost(sid);
    const to = serverHost(up.vote.leader);
    const voter = layout.servers.get(from);
    if (!voter || !layout.servers.has(to)) return [];
    return routes(layout).get(`${from} ${to}`, () => {
      const track = trackBetween(layout, from, to);
      const swing = (share: number): number => room * Math.sin(Math.PI * share);
      const points = track
        ? shaftOf((share) => pointBeside(track, share, swing(share)), reach)
        : loop(voter, reach);
      return { from, to, points, marks: arrowMarks(points, layout.metrics.piece / 13) };
    });
  });
}

export function arrowMarks(points: Point[], width: number): Mark[] {
  const tip = points.at(-1);
  const length = width * 2.7;
  const shaft = points.filter(
    (point, index) => tip && (index < points.length / 2 || distance(point, tip) > length * 0.8),
  );
  const base = shaft.at(-1);
  if (!tip || !base) return [];
  const turn = (Math.atan2(tip.y - base.y, tip.x - base.x) * 180) / Math.PI;
  const head = `M0 0L${-length} ${-0.56 * length}V${0.56 * length}Z`;
  const end = between(tip, base, Math.min(1, (0.8 * length) / (distance(tip, base) || 1)));
  return [
    { d: linePath([...shaft, end]), stroke: "looking", width, cap: "round", join: "round" },
    { d: head, dx: tip.x, dy: tip.y, turn, fill: "looking" },
  ];
}
