// Selections from the path "How Zab works" for people with little time, and Next along them.
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
import { t } from "../../i18n/t.svelte";
import { isLesson } from "../lesson/catalogue";
import { lessonAddress } from "../lesson/saved-progress";
import { TOUR } from "../stories/stories";

export const ROUTE_NAMES = ["ten-minutes", "hour", "election"] as const;
export type RouteName = (typeof ROUTE_NAMES)[number];

/** The stops of each route, which are lessons and stories. */
export const SHORT_ROUTES: Readonly<Record<RouteName, readonly string[]>> = {
  "ten-minutes": [TOUR],
  hour: [
    TOUR,
    "leader-election",
    "write-path",
    "newest-wins",
    "epochs",
    "two-leaders",
    "uncommitted",
  ],
  election: ["leader-election", "leader-crashes", "newest-wins", "epochs"],
};

export const routeAddress = (name: RouteName): string => `#/learn/map/${name}`;

export const stopAddress = (id: string): string =>
  isLesson(id) ? lessonAddress(id) : `#/scenario/${id}`;

/** Parses the part of an address after `#/learn/`. */
export function parseShortRoute(path: string): { name: RouteName; isEnd: boolean } | null {
  const [page, tab, part] = path.split("/");
  const name = ROUTE_NAMES.find((one) => page === "map" && one === tab);
  return name ? { name, isEnd: part === "end" } : null;
}

const STORAGE_KEY = "zablab.route";

let followed =
  readStored<RouteName | null>("tab", STORAGE_KEY, (name) =>
    ROUTE_NAMES.some((one) => one === name),
  ) ?? null;

/** Next follows the list that this tab showed last: a short route, or with null the course. */
export function followRoute(name: RouteName | null): void {
  followed = name;
  writeStored("tab", STORAGE_KEY, name);
}

/** The link after a lesson or story, or null if the user is not on a route that has it. */
export function nextStop(id: string): { label: string; address: string; title: string } | null {
  // The tour is a route by itself, however the user has reached it.
  const name = [followed, "ten-minutes" as const].find(
    (one) => one !== null && SHORT_ROUTES[one].includes(id),
  );
  if (!name) return null;

  const title = t(`route.${name}`);
  const stops = SHORT_ROUTES[name];
  const index = stops.indexOf(id) + 1;
  const next = stops[index];
  if (!next) return { label: t("route.finish"), address: `${routeAddress(name)}/end`, title };

  const kind = t(isLesson(next) ? "next.lesson" : "story.nextScenario");
  const label = t("route.next", { label: kind, at: index + 1, all: stops.length });
  return { label, address: stopAddress(next), title };
}
