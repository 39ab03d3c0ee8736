// Hash routes: `#/start`, `#/lab`, `#/lab/z1.…`, `#/lesson/leader-election`, `#/bug/M02`, `#/scenario/stale-read`, `#/challenge/half-quorum`, `#/learn`, `#/lecture/CODE`, `#/assignment/CODE`, `#/live/TOKEN`, `#/real/logs`, `#/recording` and `#/pieces`.
import type { GalleryFilter } from "./navigation";

/** `link` names the run, lesson, scenario or known bug that the lab opens. */
export type Route =
  | { name: "lab"; link: string | null }
  | { name: "learn"; path: string }
  | { name: "challenge"; id: string }
  | { name: "playlist"; use: "lecture" | "assignment"; path: string }
  | { name: "live" }
  | { name: "start" | "pieces" | "recording" | "logs" };

/** The lists that an address without an id leads to. */
const LISTS = new Map([
  ["course", "map"],
  ["lesson", "map"],
  ["lessons", "map"],
  ["challenges", "map/challenges"],
  ["scenario", "scenarios"],
  ["stories", "scenarios"],
  ["bug", "bugs"],
]);

/** Parses a URL fragment. Any other page is looked up under `#/learn`, which says if there is none. */
export function routeOf(hash: string): Route {
  const path = hash.split("?", 1)[0] ?? "";
  if (path === "#/start") return { name: "start" };
  if (path === "#/pieces") return { name: "pieces" };
  if (path === "#/real/logs") return { name: "logs" };
  if (path === "#/recording") return { name: "recording" };
  if (/^#\/live(\/|$)/.test(path)) return { name: "live" };
  if (/^#\/challenge\/?$/.test(path)) return { name: "learn", path: "map/challenges" };
  if (/^#\/challenge(\/|$)/.test(path)) return { name: "challenge", id: path.split("/")[2] ?? "" };
  // Released links have the search on these pages too.
  if (/^#\/learn\/(scenarios|glossary|index)\b.*[?&]q=./.test(hash))
    return { name: "learn", path: "search" };
  if (/^#\/learn(\/|$)/.test(path)) return { name: "learn", path: path.slice("#/learn/".length) };
  const [start, lecture] = /^#\/(?:(lecture)|assignment)\//i.exec(path) ?? [];
  if (start)
    return {
      name: "playlist",
      use: lecture ? "lecture" : "assignment",
      path: path.slice(start.length),
    };
  if (/^#\/(lab|lesson|scenario|bug)\/./.test(path)) return { name: "lab", link: path };

  const other = /^#\/(.+?)\/?$/.exec(path)?.[1] ?? "lab";
  if (other === "lab") return { name: "lab", link: null };
  return { name: "learn", path: LISTS.get(other) ?? other };
}

/** `anchor` is the scenario, topic or bug to scroll to. */
export type GalleryRoute = { filter: GalleryFilter; anchor: string };

/**
 * Parses the part of a route after `#/learn/`. The gallery has a script of its own, so that it loads
 * without the other pages there.
 */
export function galleryRouteOf(path: string): GalleryRoute | null {
  const [name, anchor = ""] = path.split("/");
  if (name === "examples" || name === "bugs") return { filter: name, anchor };
  if (name !== "scenarios") return null;
  if (anchor === "") return { filter: "stories", anchor };
  return { filter: anchor.startsWith("bug-") ? "bugs" : "allScenarios", anchor };
}

export type LessonRoute = { name: "lesson"; address: string };

/** Outside an embed, a lesson has a page of its own. Returns null for any other fragment. */
export function lessonRouteOf(hash: string): LessonRoute | null {
  const address = /^#\/lesson\/[^?]+/.exec(hash)?.[0];
  return address ? { name: "lesson", address } : null;
}
