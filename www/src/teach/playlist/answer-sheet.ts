// A student's work on an assignment, as this browser stores it.
import { version as release } from "../../../package.json";
import { checksum } from "../../engine/model/storage/checksum";
import type { Answer, HandIn } from "./hand-in-code";
import { type Item, originOf, type Playlist } from "./playlist-format";
import { storedKey } from "./withheld-results-key";
import { readStored, writeStored } from "./cross-tab-storage.svelte";
import { answeredVariant, type Variant } from "./variant-solver";
import { taskOf } from "./versions";

export type Student = { id: string; name: string };

const PREFIX = "zablab.assignment.1.";
const FIELDS = ["choices", "reason", "late"] as const;

function readList(key: string): (string | null)[] {
  try {
    const list: unknown = JSON.parse(readStored(key) ?? "[]");
    return Array.isArray(list) ? list.map((one) => (typeof one === "string" ? one : null)) : [];
  } catch {
    return [];
  }
}

/** The student who last worked on an assignment in this browser. */
export function lastStudent(assignment: string): Student | null {
  const [id, name] = readList(PREFIX + assignment);
  return id ? { id, name: name ?? "" } : null;
}

export const rememberStudent = (assignment: string, { id, name }: Student): void =>
  void writeStored(PREFIX + assignment, JSON.stringify([id, name]));

/** A written question keeps its answer when its text is corrected. */
const nameOf = (item: Item): string =>
  "title" in item && item.title !== "" ? item.title : checksum(taskOf(item)).toString(36);

export class AnswerSheet {
  readonly #assignment: string;
  readonly #student: Student;
  readonly #withheld: string | undefined;
  readonly variants: readonly (Variant | null)[];

  /** The student's id is normalized. `withheld` is the playlist's field. */
  constructor(
    assignment: string,
    student: Student,
    variants: readonly (Variant | null)[],
    withheld?: string,
  ) {
    this.#withheld = withheld;
    this.#assignment = assignment;
    this.#student = student;
    this.variants = variants;
  }

  /** True until the student has entered the results key, if the assignment has one. */
  get withholds(): boolean {
    return this.#withheld !== undefined && storedKey("student", this.#withheld) === null;
  }

  /** The storage key of a part of an answer. */
  key(item: number, field: (typeof FIELDS)[number], assignment = this.#assignment): string {
    return `${PREFIX}${assignment}.${item}.${field}.${this.#student.id}`;
  }

  answer(item: number): Answer {
    const [version, ...choices] = readList(this.key(item, "choices"));
    const reason = readStored(this.key(item, "reason")) ?? "";
    const late = reason.trim() === "" ? (readStored(this.key(item, "late")) ?? "") : "";
    return {
      version: version ?? this.variants[item]?.version ?? "",
      choices,
      ...(late === "" ? { reason } : { reason: late, isLate: true }),
    };
  }

  /** Records a choice, unless its result has been shown, or the question has changed since the item was begun. */
  choose(item: number, question: number, choice: string): void {
    const { version, choices } = this.answer(item);
    const isFinal = typeof choices[question] === "string" && !this.withholds;
    if (isFinal || !this.#isUnchanged(item, question)) return;
    const updated = [...choices];
    updated[question] = choice;
    this.#write(this.key(item, "choices"), JSON.stringify([version, ...updated]));
  }

  /** Once the solution is shown, an existing reason is final, and a new one is recorded as late. */
  setReason(item: number, reason: string): void {
    this.#write(this.key(item, this.isRevealed(item) ? "late" : "reason"), reason);
  }

  /** Copies the answers to unchanged items from the version that the student opened before this one. */
  continueFromLastVersion(playlist: Playlist): void {
    const lastKey = `${PREFIX}${originOf(playlist)}.version.${this.#student.id}`;
    const [last, ...lastItems] = readList(lastKey);
    const items = playlist.items.map((item, at) => this.variants[at]?.version || nameOf(item));
    writeStored(lastKey, JSON.stringify([this.#assignment, ...items]));
    if (!last || last === this.#assignment) return;

    for (const [item, name] of items.entries()) {
      const from = lastItems.indexOf(name);
      if (from < 0) continue;
      lastItems[from] = null;
      if (FIELDS.some((field) => readStored(this.key(item, field)) !== null)) continue;
      for (const field of FIELDS)
        this.#write(this.key(item, field), readStored(this.key(from, field, last)));
    }
  }

  /** True if the item has no open question and its solution has been shown. */
  isRevealed(item: number): boolean {
    return !this.withholds && this.answer(item).choices.length > 0 && !this.isPending(item);
  }

  /** True if the item still has a question without an answer. */
  isPending(item: number): boolean {
    const { choices, reason } = this.answer(item);
    const variant = this.variants[item];
    if (variant?.isOpen) return reason.trim() === "";
    return (variant?.questions ?? []).some(
      (_, at) => typeof choices[at] !== "string" && this.#isUnchanged(item, at),
    );
  }

  /** The choices that the item's player shows as given. None if their questions have changed. */
  givenChoices(item: number): string[] {
    const { choices } = this.answer(item);
    const isUnchanged = choices.every((_, at) => this.#isUnchanged(item, at));
    return isUnchanged ? choices.filter((one): one is string => !!one) : [];
  }

  /** True if the page asks a question as the version did in which the student began the item. */
  #isUnchanged(item: number, question: number): boolean {
    const { version } = this.answer(item);
    const variant = this.variants[item] ?? null;
    const begun = answeredVariant(variant, version);
    const now = variant?.questions[question];
    const then = begun?.questions[question];
    if (!now || begun?.version !== version || begun.seed !== variant?.seed) return false;
    return now.name === then?.name && now.answer === then.answer;
  }

  get #timeKey(): string {
    return `${PREFIX}${this.#assignment}.time.${this.#student.id}`;
  }

  /** The time changes only with an answer, so that the same work always gives the same code. */
  #write(key: string, value: string | null): void {
    if (readStored(key) === value) return;
    writeStored(key, value);
    writeStored(this.#timeKey, String(Date.now()));
  }

  get handIn(): HandIn {
    const { id: student, name } = this.#student;
    const answers = this.variants.map((_, item) => this.answer(item));
    const handIn = { assignment: this.#assignment, release, student, name, answers };
    const time = Number(readStored(this.#timeKey));
    return time > 0 ? { ...handIn, time } : handIn;
  }
}
