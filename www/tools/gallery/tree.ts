// A card's picture of the data tree: its first znodes, or the Stat or the history of its only znode.
import type { Tree } from "../../src/engine/model/record/data-history";
import type { ZnodeFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { COVER } from "../../src/course/stories/cards";
import { inRow } from "../../src/stage/ensemble/figure-rows";
import { formatOperation } from "../../src/stage/logs/entries";
import { zxidChip } from "../../src/stage/pieces/chip";
import { at, type Mark, type Piece, type Point } from "../../src/stage/pieces/marks";
import { nameOf, parentOf, ROOT, SYSTEM_PATH } from "../../src/stage/znodes/paths-and-search";
import type { CoverState } from "./cover-states";
import { CENTER, centeredAt, CODE, MARGIN, MUTED, stacked, textPiece } from "./drawing";
import { znodeCard } from "./znode-card";

const ROWS_MAX = 4;
const ROW_PITCH = 33;
const BRANCH_WIDTH = 20;
const ZXID_FIELDS = ["czxid", "mzxid", "pzxid"] as const;

/** Each znode stands to the right of its parent, and the first child in its parent's row. */
export function drawTree(state: CoverState): Mark[] {
  const znodes = descendants(state.tree, ROOT);
  const [only] = znodes;
  if (only && znodes.length === 1) return [centeredAt(CENTER, withDetails(only, state))];

  const marks: Mark[] = [];
  /** The right edge of each znode. */
  const ends = new Map<string, Point>();
  let row = -1;
  for (const [index, znode] of znodes.entries()) {
    const parentPath = parentOf(znode.path);
    if (znodes[index - 1]?.path !== parentPath) {
      if (row === ROWS_MAX - 1) break;
      row += 1;
    }

    const parent = ends.get(parentPath);
    const x = parent ? parent.x + BRANCH_WIDTH : 0;
    const y = row * ROW_PITCH;
    const piece = withKind(znode, COVER.width - 2 * MARGIN - x);
    if (parent) {
      const d = `M${parent.x} ${parent.y}h${BRANCH_WIDTH / 2}V${y}H${x}`;
      marks.push({ d, stroke: "line", width: 2, join: "round" });
    }
    marks.push(at(x, y - piece.box.height / 2, piece.marks));
    ends.set(znode.path, { x: x + piece.box.width, y });
  }

  const width = Math.max(0, ...Array.from(ends.values(), ({ x }) => x));
  return [at(CENTER.x - width / 2, CENTER.y - (row * ROW_PITCH) / 2, marks)];
}

/** Returns the znodes below a path, each before its children. */
function descendants(tree: Tree, path: string): ZnodeFrame[] {
  const children = tree.children(path).filter((child) => child.path !== SYSTEM_PATH);
  return children.flatMap((child) => [child, ...descendants(tree, child.path)]);
}

function withKind(znode: ZnodeFrame, room: number): Piece {
  const { path, kind } = znode;
  const name = parentOf(path) === ROOT ? path : nameOf(path);
  if (kind === "persistent") return znodeCard(name, znode, room);
  const note = textPiece(t(`data.kind.${kind}`), MUTED);
  return inRow([znodeCard(name, znode, room - note.box.width), note], 6);
}

/** Shows the zxids of the Stat if the text names one, and otherwise the last successful calls. */
function withDetails(znode: ZnodeFrame, { picture, text }: CoverState): Piece {
  const stat = ZXID_FIELDS.map((name) => inRow([textPiece(name, CODE), zxidChip(znode[name])], 8));
  const calls = picture.clients
    .flatMap(({ done }) => done.filter(({ result }) => result === "OK"))
    .slice(-ROWS_MAX)
    .map((call) => textPiece(formatOperation(call), { ...CODE, fill: "m-client" }, CENTER.x));
  const details = ZXID_FIELDS.some((name) => text.includes(name)) ? stat : calls;
  return inRow([withKind(znode, CENTER.x - 4 * MARGIN), stacked(details, 0)], BRANCH_WIDTH);
}
