// Finds the page for a route under `#/learn`, including the routes of earlier releases.
import { parseDrill } from "../course/outline/drills";

const PAGES = [
  "map",
  "review",
  "scenarios",
  "examples",
  "bugs",
  "testing",
  "teach",
  "mark",
  "handout",
  "manual",
  "glossary",
  "index",
  "rules",
  "recipes",
  "search",
] as const;
type LearnPage = (typeof PAGES)[number] | "allScenarios";

const ALIASES = new Map<string, LearnPage>([
  ["", "map"],
  ["home", "map"],
  ["practice", "review"],
  ["recap", "review"],
  ["answers", "mark"],
]);

/** `path` is the part of the route after `#/learn/`. */
export function pageOf(path: string): LearnPage | undefined {
  const [name = "", entry] = path.split("/");
  if (name === "scenarios" && entry) return entry.startsWith("bug-") ? "bugs" : "allScenarios";
  return parseDrill(path) ? "review" : (ALIASES.get(name) ?? PAGES.find((page) => page === name));
}

/** Returns the page and anchor in the manual for `manual/…` and `testing/…`. */
export const manualPathOf = (path: string): string =>
  path.replace(/^testing/, "reference/client-exercises").replace(/^manual\/?/, "");
