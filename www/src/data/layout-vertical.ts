// Lays out the tree as an indented list, with each owner to the right of its znode.
import type { Item, ZnodeItem } from "./outline";
import {
  type Box,
  emptyScene,
  foldButtonWidth,
  type Scene,
  sizeOf,
  splitWatchers,
  WATCHER_HEIGHT,
  watchersWidth,
} from "./scene";

const INDENT = 28;
const ROW_GAP = 10;
const OWNER = { width: 44, height: 46 };
/** The width of the column for owners and their status. */
const OWNER_COLUMN = 92;
const STATUS_HEIGHT = 22;
const BELIEF_HEIGHT = 42;
const CARD_WIDTH_MIN = 150;

/** The scene is `width` wide, unless the tree is too deep for that. */
export function layoutVertical(root: ZnodeItem, width: number): Scene {
  const scene = { ...emptyScene(true), width };
  let y = 0;

  const placeOwner = (item: ZnodeItem, box: Box): void => {
    if (!item.owner) return;
    const right = Math.max(width, box.x + box.width + OWNER_COLUMN + 8);
    const left = right - OWNER_COLUMN;
    const owner = { ...OWNER, x: left + (OWNER_COLUMN - OWNER.width) / 2, y: box.y - 6 };
    const status = item.claim?.lost
      ? { x: box.x, y: box.y + box.height + 5, width: right - box.x, height: BELIEF_HEIGHT }
      : { x: left, y: owner.y + OWNER.height + 3, width: OWNER_COLUMN, height: STATUS_HEIGHT };
    const bottom = status.y + status.height;
    const area = {
      x: box.x - 8,
      y: box.y - 9,
      width: right - box.x + 10,
      height: bottom - box.y + 14,
    };
    scene.owners.push({ item, client: item.owner, box: owner, status, area });
    scene.width = Math.max(scene.width, right);
    y = bottom + ROW_GAP + (item.claim?.lost ? 4 : 9);
  };

  const placeWatchers = (item: ZnodeItem, next: Item | undefined, box: Box): void => {
    const { successor, others } = splitWatchers(item, next);
    const bottom = box.y + box.height;
    if (others.length > 0) {
      const size = { width: watchersWidth(others.length), height: WATCHER_HEIGHT };
      const x = Math.max(box.x + 136, width - size.width - 24);
      const from = { x: x - 2, y: y + WATCHER_HEIGHT / 2 };
      const to = { x: box.x + Math.min(box.width - 8, 30), y: bottom + 7 };
      const corner = { x: to.x, y: from.y };
      scene.watchers.push({ path: item.path, clients: others, box: { ...size, x, y } });
      scene.arrows.push({
        curve: [from, corner, corner, to],
        label: { x: from.x - 50, y: from.y - 16 },
        target: item,
        clients: others,
      });
      scene.width = Math.max(scene.width, x + size.width);
      y += WATCHER_HEIGHT + ROW_GAP;
    }
    if (!successor) return;
    const from = { x: width - (OWNER_COLUMN + OWNER.width) / 2 + 4, y: y + 12 };
    const to = { x: Math.min(box.x + box.width + 4, from.x - 28), y: bottom + 2 };
    scene.arrows.push({
      curve: [from, { x: from.x - 20, y: from.y - 4 }, { x: to.x + 12, y: to.y + 14 }, to],
      label: { x: to.x - 36, y: y - 13 },
      target: item,
      clients: [successor],
    });
  };

  const place = (item: Item, next: Item | undefined, x: number): Box => {
    const size = sizeOf(item, true);
    const beside = item.kind === "znode" && item.owner ? OWNER_COLUMN + 8 : foldButtonWidth(item);
    const room = Math.max(CARD_WIDTH_MIN, width - x - beside);
    const box = { x, y, width: Math.min(size.width, room), height: size.height };
    scene.nodes.push({ item, box });
    scene.width = Math.max(scene.width, x + box.width + foldButtonWidth(item));
    y += size.height + ROW_GAP;
    if (item.kind !== "znode") return box;
    placeOwner(item, box);
    placeWatchers(item, next, box);
    item.children.forEach((child, index) => {
      const childBox = place(child, item.children[index + 1], x + INDENT);
      const middle = childBox.y + childBox.height / 2;
      scene.edges.push({
        d: `M${x + 14} ${box.y + box.height}V${middle - 8}q0 8 8 8H${childBox.x}`,
        dashed: child.kind !== "znode" || child.znode === null,
      });
    });
    return box;
  };

  place(root, undefined, 0);
  scene.height = y - ROW_GAP;
  return scene;
}
