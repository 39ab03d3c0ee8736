// Picks the layout that shows the tree best in the available room.
import { type Gaps, layoutHorizontal } from "./layout-horizontal";
import { COLUMN_GAP, layoutVertical } from "./layout-vertical";
import { buildOutline, type OutlineOptions } from "./visible-subtree";
import type { Scene } from "./scene";

const HORIZONTAL_WIDTH_MIN = 560;
const COLUMN_WIDTH = { min: 336, max: 420 };
/** In order of preference. Compact cards are used only if they avoid a smaller page. */
const HORIZONTAL_FORMS = [
  { pageSize: 12, compact: false },
  { pageSize: 12, compact: true },
  ...[8, 6, 5, 4, 3].map((pageSize) => ({ pageSize, compact: false })),
];
const VERTICAL_PAGE_SIZE = 12;
const TIGHT: Gaps = { sibling: 20, level: 22, owner: 40 };
const WIDE: Gaps = { sibling: 68, level: 62, owner: 110 };
/** The width at each end of the header that its controls can take. */
const HEADER_CORNER = 330;

type Options = Omit<OutlineOptions, "pageSize" | "labelLength">;

/** `headroom` is the height of a header above the room, whose middle is free for the root. */
export type Room = { width: number; height: number; headroom?: number; toolsWidth?: number };

/** Prefers siblings side by side, unless only the vertical layout shows the whole tree. */
export function layoutTree(options: Options, room: Room): Scene {
  const horizontal = fitHorizontal(options, room);
  if (horizontal && horizontal.height - riseOf(horizontal, room) <= room.height) return horizontal;

  const vertical = fitVertical(options, room);
  return !horizontal || vertical.height <= room.height ? vertical : horizontal;
}

/** How far a scene reaches into the header. It is zero unless that makes the scene fit. */
export function riseOf(
  scene: Scene,
  { width, height, headroom = 0, toolsWidth = 0 }: Room,
): number {
  const excess = scene.height - height;
  if (scene.vertical || excess <= 0 || excess > headroom) return 0;

  const left = (width - scene.width) / 2;
  const isClear = [...scene.nodes, ...scene.watchers]
    .filter(({ box }) => box.y < excess)
    .every(
      ({ box }) =>
        left + box.x >= HEADER_CORNER &&
        left + box.x + box.width <= width - toolsWidth - HEADER_CORNER,
    );
  return isClear ? excess : 0;
}

/** Returns null if the room is too narrow. */
function fitHorizontal(options: Options, room: Room): Scene | null {
  if (room.width < HORIZONTAL_WIDTH_MIN) return null;
  for (const { pageSize, compact } of HORIZONTAL_FORMS) {
    const root = buildOutline({ ...options, pageSize, labelLength: 22 });
    const tight = layoutHorizontal(root, TIGHT, compact);
    if (tight.width > room.width) continue;
    // The scene grows almost linearly with the gaps, so interpolation finds the widest that fit.
    const wide = layoutHorizontal(root, WIDE, compact);
    const gap = (name: keyof Gaps, axis: "width" | "height"): number => {
      const share = (room[axis] - tight[axis]) / Math.max(1, wide[axis] - tight[axis]);
      return Math.floor(TIGHT[name] + Math.min(1, Math.max(0, share)) * (WIDE[name] - TIGHT[name]));
    };
    const gaps = {
      sibling: gap("sibling", "width"),
      level: gap("level", "height"),
      owner: gap("owner", "height"),
    };
    const scene = layoutHorizontal(root, gaps, compact);
    return scene.width <= room.width ? scene : tight;
  }
  return null;
}

function fitVertical(options: Options, room: Room): Scene {
  const root = buildOutline({ ...options, pageSize: VERTICAL_PAGE_SIZE, labelLength: 18 });
  const count = Math.max(
    1,
    Math.floor((room.width + COLUMN_GAP) / (COLUMN_WIDTH.min + COLUMN_GAP)),
  );
  const width = Math.min(
    COLUMN_WIDTH.max,
    Math.floor((room.width + COLUMN_GAP) / count) - COLUMN_GAP,
  );
  const single = layoutVertical(root, { count: 1, width, height: Infinity });
  if (count === 1 || single.height <= room.height) return single;
  return layoutVertical(root, { count, width, height: single.height / count + 60 });
}
