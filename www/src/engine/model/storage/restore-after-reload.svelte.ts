// Stores the run, so that a reload continues where the user was, and a new tab can go back to it.
import { untrack } from "svelte";

import type { LabWith, ViewState } from "../api";
import type { KeptRun } from "../commands/run-commands.svelte";
import { readStored, readText, writeStored, writeText } from "./browser-storage";

const RUN_KEY = "zablab.run";
const VIEW_KEY = "zablab.view";
const PREVIOUS_KEY = "zablab.previousRun";
const PREVIOUS_VIEW_KEY = "zablab.previousView";
/** The run in which the user has worked last, in any tab. */
const LAST_KEY = "zablab.lastRun";
/** Exporting takes time in proportion to the run, so it waits for a pause between actions. */
const DEBOUNCE_MS = 500;

const read = (key: string): string | null => readText("tab", key);
const write = (key: string, value: string): boolean => writeText("tab", key, value);

/** Returns the link of the run that this tab had before the reload. */
export const storedRun = (): string | null => read(RUN_KEY);

/** Stores a run. Without `view`, it reopens at the link's own cursor. */
export function storeRun(link: string, view: ViewState | null = null): boolean {
  const isStored = write(VIEW_KEY, "null") && write(RUN_KEY, link);
  if (isStored) write(VIEW_KEY, JSON.stringify(view));
  return isStored;
}

export function storedView(key = VIEW_KEY): ViewState | undefined {
  try {
    const view = JSON.parse(read(key) ?? "null") as Partial<ViewState> | null;
    const isComplete = view?.cursor && view.labels && view.history?.done && view.history.undone;
    return isComplete ? (view as ViewState) : undefined;
  } catch {
    return undefined;
  }
}

/** Reopens the stored run with its branch, position, branch names and undo stack. */
export async function restoreRun(lab: LabWith<"opener" | "queries">): Promise<boolean> {
  const link = storedRun();
  return link !== null && lab.opener.openLink(link, storedView());
}

/** After a navigation, as opposed to a reload, the stored run becomes the previous one. */
function storedPreviousRun(): KeptRun | undefined {
  const [entry] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const replaced = entry?.type === "navigate" ? storedRun() : null;
  if (replaced !== null) return { link: replaced, view: storedView() };

  const previous = read(PREVIOUS_KEY);
  if (previous !== null) return { link: previous, view: storedView(PREVIOUS_VIEW_KEY) };

  // A tab that has a run of its own would be offered that same run.
  if (storedRun() !== null) return undefined;
  return readStored<KeptRun>("browser", LAST_KEY, ({ link }) => typeof link === "string");
}

/** Keeps the lab's run stored. Call it once, while a component initializes. */
export function keepRun(lab: LabWith<"opener" | "queries">): void {
  const previous = storedPreviousRun();
  if (previous) untrack(() => lab.opener.setPreviousRun(previous));

  const edits = $derived(lab.editCount);
  const branch = $derived(lab.stepPicture?.cursor.branch);
  /** The link as of an edit count. A later view may refer to steps that the link lacks. */
  let stored: { edits: number; link: string } | undefined;

  const save = async (): Promise<void> => {
    const before = lab.editCount;
    const file = await lab.queries.exportAs("zlab");
    if (!file || lab.editCount !== before) return;
    stored = { edits: before, link: file.text };
    saveView();
  };
  const saveView = (): void => {
    if (lab.editCount !== stored?.edits) return;
    const run: KeptRun = { link: stored.link, view: lab.queries.viewState() };
    storeRun(run.link, run.view);
    if (lab.hasOwnWork) writeStored("browser", LAST_KEY, run);
  };

  $effect(() => {
    void branch;
    if (edits === 0) return;
    const timer = setTimeout(() => void save(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    if (lab.previousRun === null) return;
    // A view must never be read with the link of another run.
    const { link, view = null } = lab.previousRun;
    if (write(PREVIOUS_VIEW_KEY, "null") && write(PREVIOUS_KEY, link))
      write(PREVIOUS_VIEW_KEY, JSON.stringify(view));
  });
  $effect(() => {
    window.addEventListener("pagehide", saveView);
    document.addEventListener("visibilitychange", saveView);
    return () => {
      window.removeEventListener("pagehide", saveView);
      document.removeEventListener("visibilitychange", saveView);
    };
  });
}
