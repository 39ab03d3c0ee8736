// A small static picture for each chapter of the course.
import { client } from "./client";
import { at, type Mark, type Piece, sized } from "./marks";
import { type ServerLook, serverPiece } from "./server";
import { logTile } from "./tile";

const server = (x: number, y: number, id: number | string, look: ServerLook, size = 34): Mark =>
  at(x, y, serverPiece({ id, look, size, observer: look === "Observing" }).marks);

const user = (x: number, y: number, name: string): Mark =>
  at(x, y, client({ name }).marks, { scale: 0.8 });

const links = (d: string, stroke = "peg"): Mark => ({ d, stroke, width: 4, cap: "round" });

/** One tile for each of the epochs. */
const log = (x: number, y: number, epochs: number[]): Mark[] =>
  epochs.map((epoch, index) => {
    const tile = logTile({ epoch, counter: 1 }, "applied", {
      width: 22,
      height: 18,
      blank: true,
      isNamed: true,
    });
    return at(x + 25 * index, y - 10, tile.marks);
  });

/** Three servers, with the links from the upper one. */
const triangle = (top: ServerLook, left: ServerLook, right: ServerLook, ink?: string): Mark[] => [
  links(right === "Down" ? "M38 84 80 36" : "M38 84 80 36 122 84", ink),
  server(80, 36, 3, top),
  server(38, 84, 1, left),
  server(122, 84, 2, right),
];

const PICTURES = {
  basics: () => [
    links("M26 60H134"),
    user(26, 58, "C1"),
    user(134, 58, "C2"),
    server(80, 58, 1, "Plain", 42),
  ],
  clients: () => [
    links("M84 24V88H116M84 56H116M30 64 84 24"),
    user(30, 64, "C1"),
    server(84, 24, "/", "Plain", 28),
    server(122, 56, "a", "Plain", 28),
    server(122, 88, "b", "Plain", 28),
  ],
  consistency: () => [
    links("M72 36V84H24"),
    user(24, 80, "C1"),
    server(72, 36, 3, "Leading"),
    server(72, 84, 1, "Following"),
    ...log(98, 36, [1, 1]),
    ...log(98, 84, [1]),
  ],
  recipes: () => [links("M30 60H130"), ...[1, 2, 3].map((id) => user(50 * id - 20, 56, `C${id}`))],
  protocol: () => triangle("Leading", "Following", "Following"),
  elections: () => triangle("Looking", "Looking", "Looking", "looking"),
  recovery: () => [
    server(26, 28, 3, "Leading", 26),
    server(26, 60, 1, "Following", 26),
    server(26, 92, 2, "Down", 26),
    ...log(48, 28, [1, 1, 2, 2]),
    ...log(48, 60, [1, 1, 2, 2]),
    ...log(48, 92, [1, 1]),
  ],
  scaling: () => [
    links("M26 44 80 36 134 44M54 88 80 36 106 88"),
    server(80, 36, 3, "Leading"),
    ...[1, 2].map((id) => server(108 * id - 82, 44, id, "Following", 30)),
    ...[4, 5].map((id) => server(52 * id - 154, 88, id, "Observing", 30)),
  ],
  theory: () => [
    links("M30 84 55 28 80 84 105 28 130 84"),
    ...[1, 2].map((id) => server(50 * id + 5, 28, `P${id}`, "Plain")),
    ...[1, 2, 3].map((id) => server(50 * id - 20, 84, `A${id}`, "Plain")),
  ],
  operation: () => triangle("Leading", "Following", "Down"),
};

export const chapterPicture = (name: keyof typeof PICTURES): Piece =>
  sized(160, 112, PICTURES[name]());
