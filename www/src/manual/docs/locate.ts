// Finds the page and the section that an address names, also if they have moved since its release.
import { PAGES } from "manual:index";

import { dataLines } from "../data-lines";
import movesFile from "./moves.txt?raw";
import { HOME } from "./page";

type Place = { id: string; anchor: string };

/** The current place of each former `ID` or `ID#ANCHOR`. */
export const MOVES: ReadonlyMap<string, Place> = new Map(dataLines(movesFile).map(parseMove));

/** Parses the rest of a route: `ID`, `ID/ANCHOR`, or `ID.md#ANCHOR` as in the repository. */
export function locate(path: string): Place | null {
  const whole = decode(path).replace(/\.md(?=#|$)|\/$/, "") || HOME;
  const [, id = "", anchor = ""] = /^(.*)[/#](.*)$/.exec(whole) ?? [];
  return currentPlace(whole, "") ?? currentPlace(id, anchor);
}

function currentPlace(id: string, anchor: string): Place | null {
  const movedSection = MOVES.get(`${id}#${anchor}`);
  if (movedSection) return movedSection;

  const movedPage = MOVES.get(id);
  if (movedPage) return { id: movedPage.id, anchor: movedPage.anchor || anchor };

  return PAGES.has(id) ? { id, anchor } : null;
}

function parseMove(line: string): [string, Place] {
  const [from = "", to = ""] = line.split(" ");
  const [id = "", anchor = ""] = to.split("#");
  return [from, { id, anchor }];
}

function decode(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
