// A client as a pawn, centered on the origin.
import { at, type Mark, type Piece } from "./marks";
import { disc, ellipse, PAWN_BODY } from "./outlines";
import { ellipsize, label } from "./text";

export type ClientOptions = {
  name: string;
  /** The session has expired, but the client does not know. Drawn hollow with a red outline. */
  expired?: boolean | undefined;
  /** The client is not connected. Drawn hollow with a gray outline. */
  offline?: boolean | undefined;
  /** Scales the pawn, but not its name. */
  scale?: number;
};

export function client({ name, expired, offline, scale = 1 }: ClientOptions): Piece {
  const hollow = expired || offline;
  const outline = {
    fill: "surface",
    stroke: expired ? "danger" : "line",
    width: 2,
    ...(expired ? { dash: "5 3" } : {}),
  };
  const body: Mark[] = hollow
    ? [
        { d: PAWN_BODY, ...outline },
        { d: disc(12), ...outline, dy: -17 },
      ]
    : [
        { d: ellipse(24, 6), fill: "shadow", dy: 27 },
        { d: PAWN_BODY, fill: "lip-m-client", dy: 4 },
        { d: PAWN_BODY, fill: "m-client" },
        { d: disc(13), fill: "lip-m-client", dy: -15 },
        { d: disc(13), fill: "m-client", dy: -17 },
      ];
  const style = { size: Math.max(12, 14 * scale), weight: 800, fill: hollow ? "text" : "i-client" };
  const text = ellipsize(name, Math.max(28, 36 * scale), style);
  return {
    marks: [at(0, 0, body, { scale }), label(text, 0, 15.5 * scale, style, "middle")],
    box: { x: -24 * scale, y: -31 * scale, width: 48 * scale, height: 64 * scale },
  };
}
