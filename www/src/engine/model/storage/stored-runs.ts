// Stores the run, so that a reload continues where the user was, and a new tab can go back to it.
import type { LabWith } from "../api";
import type { KeptRun, ViewState } from "../commands/autosave";
import { readStored, readText, storedText, writeText } from "./browser-storage";

/** The keys of a run in the tab's storage. */
type Keys = { link: string; view: string };

const OPEN_RUN: Keys = { link: "zablab.run", view: "zablab.view" };
const PREVIOUS_RUN: Keys = { link: "zablab.previousRun", view: "zablab.previousView" };
/** The run in which the user has worked last, in any tab. */
const LAST_RUN = "zablab.lastRun";

/** Returns the run that this tab had before the reload. */
export const storedRun = (): KeptRun | undefined => readRun(OPEN_RUN);

/** Without a view, the run reopens at the link's own cursor. */
export const storeRun = (run: KeptRun): void => writeRun(OPEN_RUN, run);

/** Reopens the stored run with its branch, position, branch names and history. */
export async function restoreRun(lab: LabWith<"opener">): Promise<boolean> {
  const run = storedRun();
  return run !== undefined && lab.opener.openLink(run.link, run.view);
}

/** Keeps the runs of one tab's lab stored. */
export class RunKeeper {
  readonly #lab: LabWith<"opener">;
  /** What this tab has stored as the last run, and the number of that run in the lab. */
  #shared: { text: string; run: number } | null = null;

  /** After a new visit, as opposed to a reload, the stored run becomes the previous one. */
  constructor(lab: LabWith<"opener">, isNewVisit: boolean) {
    this.#lab = lab;
    const previous = storedPreviousRun(isNewVisit);
    if (previous) lab.opener.setPreviousRun(previous);
  }

  /** Call it once the stored run has been restored, or is not wanted. */
  async start(): Promise<void> {
    await this.#lab.opener.startSaving((run, hasNewWork) => this.#store(run, hasNewWork));
  }

  #store(run: KeptRun, hasNewWork: boolean): void {
    const { status, previousRun } = this.#lab;
    // A command may have been cut short, and the run is recovered in another way.
    if (status === "failed") return;
    if (previousRun) writeRun(PREVIOUS_RUN, previousRun);
    storeRun(run);

    // Only work replaces the last run. Its cursor follows until other work has replaced it.
    const shared = this.#shared;
    const isLastRun =
      shared?.run === this.#lab.runs && shared.text === readText("browser", LAST_RUN);
    if (!hasNewWork && !isLastRun) return;
    const text = storedText(run);
    if (writeText("browser", LAST_RUN, text)) this.#shared = { text, run: this.#lab.runs };
  }
}

function storedPreviousRun(isNewVisit: boolean): KeptRun | undefined {
  const own = storedRun();
  if (own && isNewVisit) return own;

  const previous = readRun(PREVIOUS_RUN);
  // A tab that has a run of its own would be offered that same run as the last one.
  if (previous || own) return previous;
  return readStored<KeptRun>("browser", LAST_RUN, ({ link }) => typeof link === "string");
}

function readRun(keys: Keys): KeptRun | undefined {
  const link = readText("tab", keys.link);
  return link === null ? undefined : { link, view: readView(keys.view) };
}

function readView(key: string): ViewState | undefined {
  try {
    const view = JSON.parse(readText("tab", key) ?? "null") as Partial<ViewState> | null;
    const isComplete = view?.cursor && view.labels && view.history?.done && view.history.undone;
    return isComplete ? (view as ViewState) : undefined;
  } catch {
    return undefined;
  }
}

/** A view must never be read with the link of another run, so both are stored or neither. */
function writeRun(keys: Keys, { link, view }: KeptRun): void {
  const oldLink = readText("tab", keys.link);
  if (!writeText("tab", keys.link, link)) return;
  if (!writeText("tab", keys.view, JSON.stringify(view ?? null))) {
    writeText("tab", keys.link, oldLink);
  }
}
