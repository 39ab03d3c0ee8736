// The layer under the pieces: highlights, links and partition boundaries.
import type { Host } from "../../engine/types";
import type { Selection } from "../../engine/model/picture/picture";
import type { Mark } from "../pieces/marks";
import { disc } from "../pieces/outlines";
import { linePath } from "./geometry";
import { clientSegments, linkMarks, linkWidth } from "./links";
import { boundaryMarks, withOpenings } from "./partition-boundary";
import type { Scene } from "./scene-items";
import { linkName, trackBetween, trackPath } from "./link-routes";

/** A wider outline would cross the texts around its host. */
const SPOTLIGHT_MARGIN = 2;

/**
 * `actor` is the host at which the current step happened. `isSpotlit` is true if a text beside the
 * stage names the hosts of `focus`, and not the caption.
 */
export function backdrop(
  scene: Scene,
  selection: Selection,
  focus: ReadonlySet<Host> | undefined,
  actor: Host | undefined,
  isSpotlit = false,
): Mark[] {
  const { layout, links, partition } = scene;
  const mini = layout.size === "mini" || layout.size === "micro";
  const width = linkWidth(scene);
  const boundaryWidth = mini ? 12 : 18;
  const marks: Mark[] = [...(scene.sites?.marks ?? [])];

  // A caption names its actor first. The other hosts in it get a fainter highlight.
  const [a = "", b = ""] = focus ?? [];
  const margin = mini ? 4 : 8;
  for (const item of scene.hosts) {
    if (!focus?.has(item.key)) continue;
    marks.push({
      d: disc(item.box.width / 2 + (isSpotlit ? SPOTLIGHT_MARGIN : margin)),
      dx: item.origin.x,
      dy: item.origin.y,
      fill: "spot",
      fillAlpha: a === actor && item.key !== a ? 0.4 : 1,
      ...(isSpotlit && { fillAlpha: 1, stroke: "ring", width: 1.5, strokeAlpha: 0.55 }),
    });
  }

  marks.push(...scene.spots);

  const lit = links.find(({ name, busy }) => name === linkName(a, b) && busy.includes(true));
  if (lit && focus?.size === 2)
    marks.push({ d: trackPath(lit.track), stroke: "spot", width: mini ? 28 : 42 });

  const isOpen = (link: (typeof links)[number]): boolean => !link.partitioned;
  marks.push(...links.filter((link) => !isOpen(link)).flatMap((link) => linkMarks(link, width)));
  const working = clientSegments(layout, links);
  for (const boundary of partition?.boundaries.flatMap((one) => withOpenings(one, working)) ?? []) {
    if (selection?.kind === "partition") {
      marks.push({
        d: linePath(boundary),
        stroke: "ring",
        width: boundaryWidth + 8,
        cap: "round",
        join: "round",
      });
    }
    marks.push(...boundaryMarks(boundary, boundaryWidth));
  }
  const selected =
    selection?.kind === "way" ? trackBetween(layout, selection.a, selection.b) : null;
  if (selected) {
    const d = trackPath(selected);
    marks.push({ d, stroke: "ring", width: width + 12 }, { d, stroke: "board", width: width + 6 });
  }
  // Open links pass over boundaries. Idle ones come first, so that they hide no chevrons.
  const open = links.filter(isOpen);
  open.sort(
    (first, second) => Number(first.busy.includes(true)) - Number(second.busy.includes(true)),
  );
  marks.push(...open.flatMap((link) => linkMarks(link, width)));
  return marks;
}
