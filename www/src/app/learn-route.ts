// Finds the page for a route under `#/learn`, including the routes of earlier releases.
// The gallery has its own (`galleryRouteOf`).
import { parseDrill } from "../course/outline/drills";

const PAGES = [
  "map",
  "review",
  "testing",
  "teach",
  "mark",
  "handout",
  "manual",
  "glossary",
  "index",
  "rules",
  "recipes",
  "misconceptions",
  "search",
] as const;
type LearnPage = (typeof PAGES)[number];

const ALIASES = new Map<string, LearnPage>([
  ["", "map"],
  ["home", "map"],
  ["practice", "review"],
  ["recap", "review"],
  ["answers", "mark"],
]);

/** `path` is the part of the route after `#/learn/`. */
export function pageOf(path: string): LearnPage | undefined {
  const [name = ""] = path.split("/");
  return parseDrill(path) ? "review" : (ALIASES.get(name) ?? PAGES.find((page) => page === name));
}

/** Returns the page and anchor in the manual for `manual/…` and `testing/…`. */
export const manualPathOf = (path: string): string =>
  path.replace(/^testing/, "reference/client-exercises").replace(/^manual\/?/, "");
