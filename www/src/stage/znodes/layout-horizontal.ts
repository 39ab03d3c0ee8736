// Lays out the tree from the top down, with siblings side by side and owners under their znodes.
import type { Item, ZnodeItem } from "./visible-subtree";
import {
  type Box,
  CARD_HEIGHTS,
  emptyScene,
  foldButtonWidth,
  hasSubtitle,
  type Scene,
  sizeOf,
  splitWatchers,
  WATCHER_HEIGHT,
  watchersWidth,
} from "./scene";

/** `sibling` and `level` separate znodes. `owner` separates a znode from the clients under it. */
export type Gaps = { sibling: number; level: number; owner: number };

const OWNER = { width: 64, height: 68 };
const STATUS_HEIGHT = 30;
const BELIEF = { width: 220, height: 56 };
/** The length of the arrow from watchers that are beside a znode. */
const SIDE_ARROW = 104;
const CORNER = 10;

/** A horizontal range, relative to the center of a subtree's root. */
type Extent = { left: number; right: number };

/** A subtree, with its extent on each level from its root down. */
type Block = { item: Item; levels: Extent[]; children: { block: Block; dx: number }[] };

/** The number of levels that a tall card and the clients under it can reach into. */
const TALL_LEVELS = 6;

const union = (extents: readonly Extent[]): Extent => ({
  left: Math.min(...extents.map(({ left }) => left)),
  right: Math.max(...extents.map(({ right }) => right)),
});

const shift = ({ left, right }: Extent, dx: number): Extent => ({
  left: left + dx,
  right: right + dx,
});

/** True if the watchers of a znode go under it. Otherwise that place is taken and they go right. */
const hasRoomBelow = (item: ZnodeItem): boolean => item.children.length === 0 && !item.owner;

/** Returns the extent of a card with its clients. */
function ownExtent(
  item: Item,
  next: Item | undefined,
  compact: boolean,
): Extent & { isTall: boolean } {
  const half = sizeOf(item, compact).width / 2;
  const card = { left: -half, right: half + foldButtonWidth(item) };
  if (item.kind !== "znode") return { ...card, isTall: false };
  const parts = [card];
  if (item.claim?.lost) parts.push({ left: -BELIEF.width / 2, right: BELIEF.width / 2 });
  const watchers = watchersWidth(splitWatchers(item, next).others.length);
  const isBelow = watchers > 0 && hasRoomBelow(item);
  if (isBelow) parts.push({ left: -watchers / 2, right: Math.max(watchers / 2, SIDE_ARROW) });
  else if (watchers > 0) parts.push({ left: 0, right: card.right + SIDE_ARROW + watchers });
  return { ...union(parts), isTall: isBelow || hasSubtitle(item) };
}

/** Packs the child subtrees as closely as their extents on each level allow. */
function measureBlock(item: Item, next: Item | undefined, gaps: Gaps, compact: boolean): Block {
  const items = item.kind === "znode" ? item.children : [];
  const below: Extent[] = [];
  const children = items.map((child, index) => {
    const block = measureBlock(child, items[index + 1], gaps, compact);
    const offsets = block.levels.map(
      ({ left }, level) => (below[level]?.right ?? -Infinity) + gaps.sibling - left,
    );
    const dx = Math.max(0, ...offsets);
    block.levels.forEach((extent, level) => {
      const shifted = shift(extent, dx);
      below[level] = union([below[level] ?? shifted, shifted]);
    });
    return { block, dx };
  });
  const middle = (children.at(-1)?.dx ?? 0) / 2;
  const own = ownExtent(item, next, compact);
  const levels = [own, ...below.map((extent) => shift(extent, -middle))];
  return {
    item,
    levels: own.isTall ? Array<Extent>(levels.length + TALL_LEVELS).fill(union(levels)) : levels,
    children: children.map(({ block, dx }) => ({ block, dx: dx - middle })),
  };
}

export function layoutHorizontal(root: ZnodeItem, gaps: Gaps, compact: boolean): Scene {
  const scene = emptyScene(false, compact);
  const extend = (box: Box): Box => {
    scene.height = Math.max(scene.height, box.y + box.height);
    return box;
  };

  /** `clientY` is the top of the client row, which siblings share. */
  const placeClients = (item: ZnodeItem, next: Item | undefined, box: Box, clientY: number) => {
    const x = box.x + box.width / 2;
    const bottom = box.y + box.height;
    if (item.owner) {
      const size = item.claim?.lost ? BELIEF : { width: box.width, height: STATUS_HEIGHT };
      const status = extend({ ...size, x: x - size.width / 2, y: clientY + OWNER.height + 8 });
      const width = Math.max(box.width, status.width) + 20;
      const height = status.y + status.height - box.y + 24;
      scene.owners.push({
        item,
        client: item.owner,
        box: { ...OWNER, x: x - OWNER.width / 2, y: clientY },
        status,
        area: { x: x - width / 2, y: box.y - 14, width, height },
      });
    }
    const { others } = splitWatchers(item, next);
    if (others.length === 0) return;
    const size = { width: watchersWidth(others.length), height: WATCHER_HEIGHT };
    const isBelow = hasRoomBelow(item);
    const right = box.x + box.width + foldButtonWidth(item);
    const y = box.y + box.height / 2;
    const corner = isBelow
      ? { x: x - size.width / 2, y: bottom + Math.min(gaps.owner, 64) }
      : { x: right + SIDE_ARROW, y: y - size.height / 2 - 6 };
    const from = isBelow ? { x, y: corner.y - 2 } : { x: corner.x - 2, y };
    const to = isBelow ? { x, y: bottom + 7 } : { x: right + 6, y };
    scene.watchers.push({ path: item.path, clients: others, box: extend({ ...size, ...corner }) });
    scene.arrows.push({
      curve: [from, from, from, to],
      label: isBelow
        ? { x: x + SIDE_ARROW / 2, y: (from.y + to.y) / 2 + 4 }
        : { x: (from.x + to.x) / 2 + 4, y: y - 16 },
      target: item,
      clients: others,
    });
  };

  const place = (block: Block, x: number, y: number): Box => {
    const { item } = block;
    const size = sizeOf(item, compact);
    const box = extend({ ...size, x: x - size.width / 2, y });
    scene.nodes.push({ item, box });
    const childY = y + size.height + gaps.level;
    const hasCards = block.children.some(
      ({ block: child }) => child.item.kind === "znode" && hasSubtitle(child.item),
    );
    const heights = CARD_HEIGHTS[compact ? "compact" : "usual"];
    const clientY = childY + (hasCards ? heights.twoLines : heights.oneLine) + gaps.owner;
    block.children.forEach(({ block: child, dx }, index) => {
      const childBox = place(child, x + dx, childY);
      const dashed = child.item.kind !== "znode" || child.item.znode === null;
      scene.edges.push({ d: elbow(x, y + size.height, x + dx, childY), dashed });
      if (child.item.kind !== "znode") return;
      const next = block.children[index + 1];
      placeClients(child.item, next?.block.item, childBox, clientY);
      const { successor } = splitWatchers(child.item, next?.block.item);
      if (!next || !successor) return;
      const from = { x: x + next.dx - OWNER.width / 2, y: clientY + OWNER.height / 2 };
      const to = { x: x + dx + childBox.width * 0.3, y: childY + childBox.height + 10 };
      scene.arrows.push({
        curve: [from, { x: (from.x + 2 * to.x) / 3, y: from.y }, { x: to.x + 4, y: to.y + 44 }, to],
        label: { x: from.x - 30, y: from.y - 32 },
        target: child.item,
        clients: [successor],
      });
    });
    return box;
  };

  const block = measureBlock(root, undefined, gaps, compact);
  const { left, right } = union(block.levels);
  placeClients(root, undefined, place(block, -left, 0), 0);
  scene.width = right - left;
  return scene;
}

/** Returns a connector that runs down, sideways and down again, with rounded corners. */
function elbow(x1: number, y1: number, x2: number, y2: number): string {
  if (Math.abs(x2 - x1) < 1) return `M${x1} ${y1}V${y2}`;
  const y = (y1 + y2) / 2;
  const radius = Math.min(CORNER, Math.abs(x2 - x1), y2 - y);
  return `M${x1} ${y1}V${y}H${x2 - Math.sign(x2 - x1) * radius}Q${x2} ${y} ${x2} ${y + radius}V${y2}`;
}
