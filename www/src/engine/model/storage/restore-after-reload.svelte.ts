// Stores the run in `sessionStorage`, so that a reload continues where the user was.
import { untrack } from "svelte";

import type { LabWith, ViewState } from "../api";
import { readText, writeText } from "./browser-storage";

const RUN_KEY = "zablab.run";
const VIEW_KEY = "zablab.view";
const PREVIOUS_KEY = "zablab.previousRun";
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

export function storedView(): ViewState | undefined {
  try {
    const view = JSON.parse(read(VIEW_KEY) ?? "null") as Partial<ViewState> | null;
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
function storedPreviousRun(): string | null {
  const [entry] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const replaced = entry?.type === "navigate" ? storedRun() : null;
  return replaced ?? read(PREVIOUS_KEY);
}

/** Keeps the lab's run stored. Call it once, while a component initializes. */
export function keepRun(lab: LabWith<"opener" | "queries">): void {
  const previous = storedPreviousRun();
  if (previous !== null) untrack(() => lab.opener.setPreviousRun(previous));

  const edits = $derived(lab.editCount);
  const branch = $derived(lab.stepPicture?.cursor.branch);
  /** The edit count of the stored link. A later view may refer to steps that the link lacks. */
  let storedEdits = -1;

  const save = async (): Promise<void> => {
    const before = lab.editCount;
    const file = await lab.queries.exportAs("zlab");
    if (file && lab.editCount === before && storeRun(file.text, lab.queries.viewState()))
      storedEdits = before;
  };
  const saveView = (): void => {
    if (lab.editCount === storedEdits) write(VIEW_KEY, JSON.stringify(lab.queries.viewState()));
  };

  $effect(() => {
    void branch;
    if (edits === 0) return;
    const timer = setTimeout(() => void save(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    if (lab.previousRun !== null) write(PREVIOUS_KEY, lab.previousRun);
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
