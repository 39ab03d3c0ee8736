// Decides which modules share a file.
//
// By default, the bundler makes one file for each set of modules that have the same importers. A
// lesson would then need over 100 requests, of which a browser sends six at a time over HTTP/1.1.
// The groups below follow the imports of the pages, so that a page needs only a few scripts.
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { normalizePath, type Rolldown } from "vite";

import { manualChunk } from "./manual/plugin.ts";
import { topicOf } from "./stories/plugin.ts";

/** Returns the id of a module in `src`. Throws if a rename has removed the file. */
function moduleId(path: string): string {
  const file = fileURLToPath(new URL(`../src/${path}`, import.meta.url));
  if (!existsSync(file)) {
    throw new Error(
      `the build names src/${path}, which does not exist: update www/tools/chunks.ts`,
    );
  }
  return normalizePath(file);
}

const EARLY_SCRIPT = moduleId("app/early-downloads.ts");
const MAIN_SCRIPT = moduleId("main.ts");

/** The pages that a visit usually begins with, and the modules that the app imports for each. */
export const PAGES = {
  door: [moduleId("app/door/FrontDoor.svelte")],
  lab: [moduleId("app/LabPage.svelte")],
  lesson: [moduleId("app/lesson/LessonPage.svelte")],
  learn: [moduleId("app/LearnPages.svelte"), moduleId("manual/ReferencePage.svelte")],
};
type Page = keyof typeof PAGES;

/** What a story needs besides the lab's page. */
const STORY = [moduleId("app/story/StoryPage.svelte"), moduleId("manual/open-scenario.ts")];

/** What the early script can preload. The gallery needs no chunk other than `main`. */
export const PRELOADS = {
  ...PAGES,
  gallery: [moduleId("manual/gallery/Gallery.svelte"), "\0gallery:story-covers"],
  story: [...PAGES.lab, ...STORY],
};

/** Returns a module and all modules that import it statically, directly or not. */
function dependentsOf(id: string, graph: Rolldown.ChunkingContext): Set<string> {
  const dependents = new Set([id]);
  for (const dependent of dependents) {
    for (const importer of graph.getModuleInfo(dependent)?.importers ?? []) {
      dependents.add(importer);
    }
  }
  return dependents;
}

/** Returns the chunk of a module, or null to leave the choice to the bundler. */
function chunkOf(id: string, graph: Rolldown.ChunkingContext): string | null {
  const dependents = dependentsOf(id, graph);
  const pages = (Object.keys(PAGES) as Page[]).filter((page) =>
    PAGES[page].some((root) => dependents.has(root)),
  );

  const pagesWithStage = pages.filter((page) => page !== "learn");
  if (dependents.has(MAIN_SCRIPT) || pagesWithStage.length > 1) return "main";
  // The lab's panels use such modules too, and should not have to load the course for them.
  const isInCourse = pages.includes("lesson") || pages.includes("learn");
  if (isInCourse && /\/src\/(engine|i18n|lab|stage|ui)\//.test(id)) return "shared";
  // Each of these small components would be a request of its own for the views that use it.
  if (id.includes("/src/stage/pieces/")) return "shared";
  // A story uses a few modules of the course, and should not have to load its pages for them.
  const isInStory = STORY.some((root) => dependents.has(root));
  if (pages.length > 1 || (isInCourse && isInStory)) return "catalogue";
  return pages[0] ?? null;
}

/** A group also takes its modules' imports, so each precedes the groups that depend on it. */
const PAGE_CHUNKS = ["main", "shared", "catalogue", ...Object.keys(PAGES)];

/**
 * Makes Chromium compile the functions of the pages' chunks in the background while it downloads
 * them, instead of on the main thread at their first call. A slow device is ready 0.3 s sooner.
 */
export function compileHint({ name }: Rolldown.RenderedChunk): string {
  return PAGE_CHUNKS.includes(name) ? "//# allFunctionsCalledOnLoad" : "";
}

/** One file for the texts and scripts of each challenge. */
function challengeChunk(id: string): string | null {
  const challenge = /\/lessons\/challenges\/([\w-]+)\/(?!card)/.exec(id)?.[1];
  return challenge ? `${challenge}-challenge` : null;
}

/** One file for the texts of each topic's scenarios, in both languages. */
function topicChunk(id: string): string | null {
  const topic = topicOf(id);
  return topic ? `${topic}-scenarios` : null;
}

export const CHUNKS: Rolldown.CodeSplittingGroup[] = [
  // Runs while the other scripts are loading.
  { name: "early", test: (id) => normalizePath(id) === EARLY_SCRIPT },
  ...PAGE_CHUNKS.map((name) => ({
    name: (id: string, graph: Rolldown.ChunkingContext) =>
      chunkOf(id, graph) === name ? name : null,
  })),
  { name: manualChunk },
  { name: challengeChunk },
  { name: topicChunk },
];

/** Returns the files that contain these modules, and the files that those import statically. */
export function filesFor(bundle: Rolldown.OutputBundle, modules: readonly string[]): string[] {
  const files = new Set<string>();
  for (const output of Object.values(bundle)) {
    if (output.type !== "chunk") continue;
    // A module that is imported on demand but shares its file gets a small file of its own as well.
    const ids = [...output.moduleIds, output.facadeModuleId];
    if (modules.some((id) => ids.includes(id))) files.add(output.fileName);
  }
  for (const file of files) {
    const output = bundle[file];
    if (output?.type !== "chunk") continue;
    for (const imported of output.imports) files.add(imported);
  }
  return [...files];
}
