// A small script that starts the first view's downloads while the main script is still loading.
import { fetchFirstStep, fetchLessonFiles } from "../course/lesson/fetch-lesson";
import { hasProgress } from "../course/lesson/progress-keys";
import { fetchOpening } from "../course/stories/fetch-opening";
import { storyAt } from "../course/stories/stories";
import { loadLocaleData } from "../engine/load-locale-data";
import type { Known } from "../engine/prerecorded-responses";
import { preloadWorker } from "../engine/spawn-worker";
import { fetchMessages } from "../i18n/fetch-messages";
import { wantedLanguage } from "../i18n/language-preference";
import { galleryRouteOf, lessonRouteOf, routeOf } from "../ui/route";
import { hasVisited } from "./first-visit";

const lesson = lessonRouteOf(window.location.hash);
const route = routeOf(window.location.hash);
const isEmbedded = new URLSearchParams(window.location.search).has("embed");
const story = isEmbedded ? undefined : storyAt(window.location.hash);

// Whatever fails here is requested again by the page, which reports the failure.
const messages = fetchMessages(wantedLanguage(), "first-view").catch(() => undefined);

// This fills the wait for the network. In a lesson, the worker starts early enough to do it.
if (!lesson) requestAnimationFrame(() => setTimeout(loadLocaleData));

/** Requests the scripts of a page, which the build lists in a template (tools/plugins.ts). */
function preloadScripts(page: "door" | "gallery" | "lab" | "learn" | "lesson" | "story"): void {
  const template = document.head.querySelector<HTMLTemplateElement>(`template[data-page=${page}]`);
  if (template) document.head.append(template.content);
}

if (lesson) {
  const id = lesson.address.split("/")[2] ?? "";
  const startSimulator = preloadWorker();
  const recorded = fetchFirstStep(id)?.catch(() => []);
  fetchLessonFiles(id)?.catch(() => undefined);
  void messages.then(async () => {
    // Downloads share the bandwidth, so they start in the order in which the page needs them.
    preloadScripts("lesson");
    await recorded;
    startSimulator();
  });
} else if (story) {
  const startSimulator = preloadWorker();
  preloadScripts("story");
  void Promise.all([messages, fetchOpening(story)]).then(startSimulator);
}
if (route.name === "learn") preloadScripts(galleryRouteOf(route.path) ? "gallery" : "learn");

const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];

/** False after a reload or history navigation, which restores the tab's run. */
export const isNewVisit = navigation?.type === "navigate";

/** True if `zablab up` serves the page. It says so in a header, so that no request has to ask. */
export const hasLiveEnsemble = navigation?.serverTiming?.some(({ name }) => name === "live");

/** The bare address shows the front door to a newcomer, and to a learner, who continues from there. */
const isBareDoor = window.location.hash === "" && (!hasVisited() || (isNewVisit && hasProgress()));

export const opensAtDoor = !isEmbedded && (route.name === "start" || isBareDoor);

export const opensAtLesson = lesson !== null;

export const opensAtStory = story !== undefined;

export const opensAtLab = !isEmbedded && !opensAtDoor && !lesson && route.name === "lab";

if (opensAtDoor) preloadScripts("door");
if (opensAtLab && !story) preloadScripts("lab");

function recordedRun(): Promise<{ default: readonly Known[] }> | null {
  if (opensAtDoor) return import("virtual:front-door");
  return isNewVisit && route.name === "lab" && route.link === null
    ? import("virtual:first-run")
    : null;
}

/** The simulator's prerecorded answers for the first view, or null if the page opens another run. */
export const firstRun: Promise<readonly Known[]> | null =
  recordedRun()?.then(
    (module) => module.default,
    () => [],
  ) ?? null;

// The simulator's download fills the time in which the lab is drawn.
if (opensAtLab && !story) {
  Promise.all([messages, firstRun])
    .then(preloadWorker())
    .catch(() => undefined);
}
