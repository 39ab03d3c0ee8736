// Decides which modules share a file, and thus what a first visit and a lesson download.
import { manualChunk } from "./manual/plugin.ts";
import { sourceFiles } from "./source-files.ts";

/** Small modules that several pages load on demand. */
const isShared = sourceFiles(
  "lab/actions/ConsoleButton.svelte",
  "lab/actions/action-conditions.ts",
  "lab/actions/available-actions.ts",
  "lab/actions/script-lines.ts",
  "lab/timeline/action-label.ts",
  "stage/pieces/ClientPiece.svelte",
  "stage/pieces/Piece.svelte",
  "stage/pieces/ServerPiece.svelte",
  "stage/pieces/ZxidChip.svelte",
  "stage/znodes/labels.ts",
  "stage/znodes/paths-and-search.ts",
  "stage/znodes/stat.ts",
  "stage/znodes/tree-source.svelte.ts",
  "ui/measure.ts",
  "ui/old-ids.ts",
);

const isEntry = sourceFiles("main.ts");
const isLessonPage = sourceFiles("app/lesson/LessonPage.svelte");
export const isLabPage = sourceFiles("app/LabPage.svelte");
export const isFrontDoor = sourceFiles("app/door/FrontDoor.svelte");

type Graph = { getModuleInfo: (id: string) => { importers: string[] } | null };

/** Returns the chunk of a module that the lab or the front door needs at once. */
function firstViewChunk(id: string, graph: Graph): string | null {
  const dependents = new Set([id]);
  for (const one of dependents) {
    for (const importer of graph.getModuleInfo(one)?.importers ?? []) dependents.add(importer);
  }
  const users = [isEntry, isLessonPage, isLabPage, isFrontDoor].filter((isUser) =>
    [...dependents].some(isUser),
  );

  if (users.every((isUser) => isUser === isLessonPage)) return null;
  if (users.length > 1 || users[0] === isEntry || id.includes("node_modules")) return "lab";
  return users[0] === isLabPage ? "lab-page" : "front-page";
}

/** A group also takes its modules' imports, so the common chunk must be filled first. */
const firstViewGroup = (name: string) => ({
  name: (id: string, graph: Graph) => (firstViewChunk(id, graph) === name ? name : null),
});

/**
 * The first view is three files: the early script, which runs while the others are loading, what
 * the first pages have in common, and the lab or the front door.
 */
export const CHUNKS = [
  {
    name: "early",
    test: sourceFiles(
      "app/early-downloads.ts",
      "app/first-visit.ts",
      "course/lesson/fetch-lesson.ts",
      "engine/load-locale-data.ts",
      "engine/model/browser-storage.ts",
      "engine/spawn-worker.ts",
      "i18n/fetch-messages.ts",
      "i18n/language-preference.ts",
      "i18n/language.ts",
      "ui/route.ts",
    ),
    priority: 1,
  },
  ...["lab", "lab-page", "front-page"].map(firstViewGroup),
  // Over HTTP/1.1, a browser requests six files at a time. A lesson needs its page and these five.
  { name: "shared", test: (id: string) => /node_modules[\\/]svelte[\\/]/.test(id) || isShared(id) },
  {
    name: "rule-model",
    test: sourceFiles(
      "engine/model/fold-frames.ts",
      "engine/model/spare-simulator.ts",
      "engine/sentences.ts",
      "lab/rules/bug-lines.ts",
      "lab/rules/executed-lines.ts",
      "lab/rules/latest-execution.ts",
      "lab/rules/listings.ts",
      "lab/rules/rows.ts",
      "lab/rules/rule-at-step.ts",
    ),
  },
  {
    name: "catalogue",
    test: sourceFiles(
      "course/lesson/Paragraphs.svelte",
      "course/lesson/RichText.svelte",
      "course/lesson/catalogue.ts",
      "course/lesson/course-paths.ts",
      "course/lesson/first-edition.ts",
      "course/lesson/saved-progress.ts",
      "course/lesson/snippets.ts",
      "course/outline/NextLinks.svelte",
      "course/outline/challenges.ts",
      "course/outline/course-order.ts",
      "course/outline/drills.ts",
      "course/outline/solved-challenges.ts",
    ),
  },
  {
    name: "lesson-stage",
    test: sourceFiles(
      "course/challenge/page-lab.svelte.ts",
      "course/lesson/LessonStage.svelte",
      "course/lesson/PlayNotice.svelte",
      "course/lesson/TaskPanel.svelte",
      "course/lesson/clip-player.svelte.ts",
      "course/lesson/generate-problem.ts",
      "course/lesson/lecture-context.ts",
      "course/lesson/problem-seeds.ts",
      "course/lesson/task-attempt.svelte.ts",
    ),
  },
  { name: "lesson-view", test: sourceFiles("course/lesson/open-lesson.ts") },
  { name: manualChunk },
  // One file per challenge.
  {
    name: (id: string) =>
      /[\\/]lessons[\\/]challenges[\\/]([\w-]+)[\\/](?!card)/.exec(id)?.[1]?.concat("-challenge") ??
      null,
  },
];
