// A server as a game piece, centered on the origin. Its shape and color show its role.
import type { Role, ServerFrame } from "../core/types";
import { icon } from "./icons";
import { at, type Ink, type Mark, type Piece } from "./marks";
import { CROWN, disc, hatchDisc, hexagon, square } from "./outlines";
import { label } from "./text";

export type ServerLook = Role | "Down";
export type ServerOptions = {
  /** The server id, or the name of a Paxos process. */
  id: number | string;
  look: ServerLook;
  /** The diameter. */
  size?: number;
  /** Observers are square in every role. */
  observer?: boolean;
  /** A leader that has been superseded but does not know it. */
  deposed?: boolean;
};

export const roleOf = (server: ServerFrame): ServerLook => server.up?.role ?? "Down";

/** Pieces are drawn with this radius and then scaled. */
const RADIUS = 36;
const LIP = 6;

export function serverPiece(options: ServerOptions): Piece {
  const { id, size = 58 } = options;
  const { marks, ink } = face(options);
  const text = String(id);
  const fontSize = Math.max(12, size * (text.length > 2 ? 0.26 : text.length > 1 ? 0.33 : 0.41));
  const lift = -size / 40;
  return {
    marks: [
      at(0, lift, marks, { scale: size / 80 }),
      label(text, 0, lift, { size: fontSize, weight: 800, fill: ink }, "middle"),
    ],
    box: { x: -size / 2, y: -size / 2, width: size, height: size },
  };
}

function face({ look, observer, deposed }: ServerOptions): { marks: Mark[]; ink: Ink } {
  const outline = (inset: number): string =>
    observer ? square(2 * (RADIUS - inset) - 4, 13 - inset) : disc(RADIUS - inset);
  const solid = (d: string, fill: Ink, lip: Ink): Mark[] => [
    { d, fill: lip, dy: LIP },
    { d, fill },
  ];
  switch (look) {
    case "Looking": {
      const ring: Mark = { d: outline(3), stroke: "looking", width: 6, dash: "16.5 9.4" };
      return { marks: [...solid(outline(0), "surface", "lip-looking"), ring], ink: "text" };
    }
    case "Settling": {
      const ring: Mark = { d: outline(2), stroke: "line", width: 3, dash: "1 6", cap: "round" };
      return { marks: [...solid(outline(0), "surface", "hair"), ring], ink: "muted" };
    }
    case "Standalone": {
      const ring: Mark = { d: disc(RADIUS - 3), stroke: "text", width: 6 };
      return { marks: [...solid(disc(RADIUS), "surface", "line"), ring], ink: "text" };
    }
    case "Following": {
      const ink = "face-following";
      const ring: Mark = { d: disc(RADIUS - 5), stroke: ink, strokeAlpha: 0.4, width: 2 };
      return { marks: [...solid(disc(RADIUS), "following", "lip-following"), ring], ink };
    }
    case "Observing":
      return { marks: solid(square(68, 13), "observing", "lip-observing"), ink: "face-observing" };
    case "Leading":
      return deposed ? deposedLeader() : leader();
    case "Down":
    case "Halted": {
      const edge = look === "Down" ? "down" : "danger";
      const badge: Mark[] = [
        { d: disc(8), fill: "surface", stroke: edge, width: 1.4 },
        look === "Down" ? icon("cross", 0, 0, "text") : icon("alert", 0, 0, "danger"),
      ];
      const marks: Mark[] = [
        { d: outline(0), fill: "holec", stroke: edge, width: 2.5 },
        { d: hatchDisc(RADIUS - 3, 9), stroke: "down", strokeAlpha: 0.55, width: 3 },
        { d: disc(20), fill: "holec" },
        at(26, -26, badge, { scale: 1.6 }),
      ];
      return { marks, ink: "muted" };
    }
  }
}

function leader(): { marks: Mark[]; ink: Ink } {
  const ink = "face-leading";
  // The stroke rounds the corners.
  const body = { d: hexagon(33), width: 10, join: "round" as const };
  const marks: Mark[] = [
    { ...body, fill: "lip-leading", stroke: "lip-leading", dy: LIP },
    { ...body, fill: "leading", stroke: "leading" },
    { d: hexagon(29), stroke: ink, strokeAlpha: 0.45, width: 2 },
    at(0, -38, crown("leading")),
  ];
  return { marks, ink };
}

function deposedLeader(): { marks: Mark[]; ink: Ink } {
  const marks: Mark[] = [
    { d: hexagon(37), fill: "surface", stroke: "leading", width: 3.5, dash: "8 5" },
    at(18, -35, crown("danger"), { turn: 28 }),
  ];
  return { marks, ink: "text" };
}

const crown = (ink: Ink): Mark[] => [
  { d: CROWN, fill: "surface", stroke: ink, width: 3.4, join: "round" },
  ...[-19, 0, 19].map((dx): Mark => ({ d: disc(2.8), fill: ink, dx, dy: dx ? -13 : -18 })),
];

/** The piece of a server or a Paxos process in its current state. */
export function pieceOf(server: ServerFrame, size: number): Piece {
  const { sid, paxos, observer } = server;
  if (!paxos)
    return serverPiece({
      id: sid,
      look: roleOf(server),
      size,
      observer,
      deposed: Boolean(server.deposed),
    });
  // Paxos has no leader, so its roles reuse the plain shapes.
  const running = paxos.acceptor ? "Following" : paxos.proposer ? "Standalone" : "Observing";
  return serverPiece({ id: paxos.name, look: paxos.up ? running : "Down", size });
}
