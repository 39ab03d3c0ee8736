// A znode in the colors of the Data view. The origin is the top left corner.
import type { ZnodeFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { at, type Mark, type Piece, sized } from "../../src/stage/pieces/marks";
import { box } from "../../src/stage/pieces/outlines";
import { textWidth } from "../../src/stage/pieces/text";
import { dataPreview, nameOf, withoutOwnerIds } from "../../src/stage/znodes/paths-and-search";
import { CODE, textPiece } from "./drawing";

const ZNODE_HEIGHT = 25;
const PADDING = 7;

/** A znode with as much of its name and data as fits. One that does not exist has a dashed border. */
export function znodeCard(name: string, znode: ZnodeFrame | undefined, room: number): Piece {
  const style = { ...CODE, fill: znode ? "text" : "muted" };
  const whole = withoutOwnerIds(name);
  const short = whole.replace(/0{6,9}(?=\d+$)/, "…");
  const data = znode
    ? withoutOwnerIds(` ${dataPreview(znode, 18)}`).trimEnd()
    : ` ${t("data.absent")}`;
  const forms = [whole + data, short + data, short];
  const fitting = forms.find((form) => textWidth(form, style) <= room - 2 * PADDING);
  const text = textPiece(fitting ?? nameOf(short), style, room - 2 * PADDING);

  const width = text.box.width + 2 * PADDING;
  const d = box(0, 0, width, ZNODE_HEIGHT, 7);
  const isEphemeral = znode?.kind === "ephemeral";
  const face: Mark[] = znode
    ? [
        { d, fill: isEphemeral ? "lip-m-client" : "peg", dy: 3 },
        { d, fill: "surface", stroke: isEphemeral ? "m-client" : "line", width: 1.4 },
      ]
    : [{ d, fill: "board", stroke: "line", width: 1.4, dash: "4 3" }];
  const top = (ZNODE_HEIGHT - text.box.height) / 2;
  return sized(width, ZNODE_HEIGHT, [...face, at(PADDING, top, text.marks)]);
}
