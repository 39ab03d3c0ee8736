// Lays out the tree from the top down, with siblings side by side and owners under their znodes.
import type { Item, ZnodeItem } from "./outline";
import {
  type Box,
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

/** A subtree that extends `left` and `right` of its root's center. */
type Block = { item: Item; left: number; right: number; children: { block: Block; dx: number }[] };

/** True if the watchers of a znode go under it. Otherwise that place is taken and they go right. */
const hasRoomBelow = (item: ZnodeItem): boolean => item.children.length === 0 && !item.owner;

function measureBlock(item: Item, next: Item | undefined, gaps: Gaps): Block {
  const half = sizeOf(item, false).width / 2;
  const block: Block = { item, left: half, right: half + foldButtonWidth(item), children: [] };
  if (item.kind !== "znode") return block;
  const cover = (left: number, right: number): void => {
    block.left = Math.max(block.left, left);
    block.right = Math.max(block.right, right);
  };
  if (item.claim?.lost) cover(BELIEF.width / 2, BELIEF.width / 2);
  const watchers = watchersWidth(splitWatchers(item, next).others.length);
  if (watchers > 0 && hasRoomBelow(item)) cover(watchers / 2, Math.max(watchers / 2, SIDE_ARROW));
  else if (watchers > 0) cover(0, half + foldButtonWidth(item) + SIDE_ARROW + watchers);

  let x = 0;
  const centers = item.children.map((child, index) => {
    const inner = measureBlock(child, item.children[index + 1], gaps);
    const dx = x + inner.left;
    x = dx + inner.right + gaps.sibling;
    return { block: inner, dx };
  });
  const middle = ((centers[0]?.dx ?? 0) + (centers.at(-1)?.dx ?? 0)) / 2;
  block.children = centers.map((child) => ({ ...child, dx: child.dx - middle }));
  if (centers.length > 0) cover(middle, x - gaps.sibling - middle);
  return block;
}

export function layoutHorizontal(root: ZnodeItem, gaps: Gaps): Scene {
  const scene = emptyScene(false);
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
    const size = sizeOf(item, false);
    const box = extend({ ...size, x: x - size.width / 2, y });
    scene.nodes.push({ item, box });
    const childY = y + size.height + gaps.level;
    const hasCards = block.children.some(
      ({ block: child }) => child.item.kind === "znode" && hasSubtitle(child.item),
    );
    const clientY = childY + (hasCards ? 66 : 38) + gaps.owner;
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
        label: { x: from.x - 42, y: from.y - 26 },
        target: child.item,
        clients: [successor],
      });
    });
    return box;
  };

  const block = measureBlock(root, undefined, gaps);
  placeClients(root, undefined, place(block, block.left, 0), 0);
  scene.width = block.left + block.right;
  return scene;
}

/** Returns a connector that runs down, sideways and down again, with rounded corners. */
function elbow(x1: number, y1: number, x2: number, y2: number): string {
  if (Math.abs(x2 - x1) < 1) return `M${x1} ${y1}V${y2}`;
  const y = (y1 + y2) / 2;
  const radius = Math.min(CORNER, Math.abs(x2 - x1), y2 - y);
  return `M${x1} ${y1}V${y}H${x2 - Math.sign(x2 - x1) * radius}Q${x2} ${y} ${x2} ${y + radius}V${y2}`;
}
