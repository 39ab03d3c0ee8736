// The search for the causes of a run's ending.
import type { EndingFrame, Explanation, Suspect } from "../../types";
import type { LabWith, LabView } from "../api";
import { harmsOf } from "../picture/picture";
import type { Position } from "../record/cursor";
import { runInSlices } from "./rerun-slices";
import { whatIfOf } from "./what-if.svelte";

/** What a search is about. Its result holds until the run is changed. */
export type Question = Position & {
  ending: EndingFrame;
  editCount: number;
  /** The number of actions up to the position. */
  actionCount: number;
};

export type SearchState =
  | { is: "searching"; reruns: number }
  | { is: "offered" }
  | { is: "cancelled" }
  | { is: "failed"; message: string }
  | { is: "done"; explanation: Explanation };

/**
 * In a longer run, a search begins only on request. It repeats the run up to 500 times, and its
 * copies of the run enlarge the simulator's memory for good.
 */
export const AUTOMATIC_SEARCH_STEPS_MAX = 20_000;

const isCause = ({ group }: Suspect): boolean => group === "alone" || group === "together";

/** A constant, so that what is derived from it is not computed again at every step. */
const NO_CAUSES: readonly Suspect[] = [];

export class CauseSearch {
  readonly #lab: LabWith<"player" | "queries">;
  #search = $state.raw<{ question: Question; state: SearchState } | null>(null);
  /** Keeps the causes in view while the user visits them, before the ending. */
  #isVisiting = $state(false);
  /** The id of the harm that the user has chosen instead of the caption's. */
  #chosen = $state<string | null>(null);

  constructor(lab: LabWith<"player" | "queries">) {
    this.#lab = lab;
  }

  /** The last search, if it is about the current branch as it is now. */
  get current(): { question: Question; state: SearchState } | null {
    const question = this.#search?.question;
    const branch = this.#lab.stepPicture?.cursor.branch;
    const isCurrent = question?.branch === branch && question?.editCount === this.#lab.editCount;
    return isCurrent ? this.#search : null;
  }

  /** The causes that have been found, in the order of their numbers. */
  get causes(): readonly Suspect[] {
    const state = this.current?.state;
    return state?.is === "done" ? state.explanation.suspects.filter(isCause) : NO_CAUSES;
  }

  get isVisiting(): boolean {
    return this.#isVisiting && this.#lab.position < (this.current?.question.position ?? 0);
  }

  /** Returns the question that the ending at the cursor raises, unless it cannot be answered. */
  questionAtCursor(): Question | null {
    const { stepPicture, recording, editCount, replay, futureHidden } = this.#lab;
    if (!stepPicture || !recording || replay || futureHidden) return null;
    const ending = harmsOf(stepPicture).find(({ id }) => id === this.#chosen) ?? stepPicture.ending;
    if (!ending) return null;
    const { branch, position } = stepPicture.cursor;
    const actionCount = recording.record.actionCount(position);
    return { branch, position, ending, editCount, actionCount };
  }

  /** Makes the questions about another harm, for as long as the cursor has it. */
  choose(id: string | null): void {
    if (this.#chosen !== null && id === null && !this.isVisiting) this.#forgetChosen();
    this.#chosen = id;
    whatIfOf(this.#lab).chosenHarm = id ?? undefined;
  }

  /** The timeline must not keep the numbers of causes that nothing else shows. */
  #forgetChosen(): void {
    const isCaptions = this.#lab.stepPicture?.ending?.id === this.#chosen;
    if (this.#search?.question.ending.id === this.#chosen && !isCaptions) this.#search = null;
  }

  /** Returns true if the last search was for the same harm after the same actions. */
  hasAsked({ ending, actionCount }: Question): boolean {
    const asked = this.current?.question;
    return asked?.ending.id === ending.id && asked.actionCount === actionCount;
  }

  /** Starts a search that the user has not requested, or only offers one if the run is long. */
  follow(question: Question): void {
    if (question.position <= AUTOMATIC_SEARCH_STEPS_MAX) void this.ask(question);
    else this.#search = { question, state: { is: "offered" } };
  }

  /** Starts a search, which replaces the previous one. */
  async ask(question: Question): Promise<void> {
    const isWanted = (): boolean =>
      this.current?.question === question && this.current.state.is === "searching";
    this.#isVisiting = false;
    this.#search = { question, state: { is: "searching", reruns: 0 } };
    await runInSlices({
      request: (resume) => this.#lab.queries.findCauses(question, question.ending.id, resume),
      isWanted,
      onprogress: ({ reruns, explanation }) => {
        const state: SearchState = explanation
          ? { is: "done", explanation }
          : { is: "searching", reruns };
        this.#search = { question, state };
      },
      onerror: (message) => (this.#search = { question, state: { is: "failed", message } }),
    });
    // The user has left the branch, so a later visit must ask again.
    if (this.#search?.question === question && this.#search.state.is === "searching")
      this.#search = null;
  }

  /** Ends the search for the ending at the cursor, or keeps it from starting. */
  cancel(): void {
    const question = this.questionAtCursor();
    if (question) this.#search = { question, state: { is: "cancelled" } };
  }

  /** Moves the cursor to a cause, or back to the ending. */
  visit(position: number): void {
    this.#isVisiting = position !== this.current?.question.position;
    this.#lab.player.pause();
    this.#lab.player.seekBeat(position);
  }
}

const searches = new WeakMap<LabView, CauseSearch>();

/** Returns a lab's search, which its inspector and its timeline share. */
export function causeSearchOf(lab: LabWith<"player" | "queries">): CauseSearch {
  const search = searches.get(lab) ?? new CauseSearch(lab);
  searches.set(lab, search);
  return search;
}
