// The script that is being edited, and the simulator's analysis of it.
import type {
  Change,
  Diagnostic,
  ExerciseEdit,
  Issue,
  Reading,
  Scenario,
  ZooCfgReport,
} from "../../engine/types";
import type { LabWith } from "../../engine/model/api";
import { t } from "../../i18n/t.svelte";
import { SCRIPT_LENGTH_MAX } from "../../ui/paste-limit";
import { formValuesOf, settingLines, type Settings } from "../exercise/script-lines";
import { issueText } from "./error-messages";
import { editScript } from "./simulator-requests";

/** Typed text is checked after a pause of this length. */
const CHECK_DELAY_MS = 400;

export type Offer = Reading & { choose: () => Promise<void> };

/** Why a field's text is not applied: an error, or the readings among which to choose. */
export type Objection = Issue | Offer[];

export class Draft {
  script = $state("");
  /** The last analysis, which lags behind `script` while the user types. */
  scenario = $state.raw<Scenario | null>(null);
  /** The text in the `zoo.cfg` field, and the result of applying it. */
  zooCfg = $state("");
  zooCfgResult = $state.raw<ZooCfgReport | { error: string } | null>(null);

  readonly #lab: LabWith<"queries">;
  /** What was typed into the exercise's form. The script gets it later, and it may be invalid. */
  #typedExercise = $state.raw<Settings | null>(null);
  #queue: Promise<unknown> = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #appliedZooCfg = "";

  constructor(lab: LabWith<"queries">) {
    this.#lab = lab;
  }

  get firstError(): Diagnostic | null {
    return this.scenario?.diagnostics.find(({ is_error }) => is_error) ?? null;
  }

  /** The exercise that the script defines, if it has one. */
  get exercise(): Settings | null {
    const settings = this.scenario?.exercise.settings;
    return this.#typedExercise ?? (settings ? formValuesOf(settings) : null);
  }

  /** The title or the question of that exercise, or an empty string. */
  get title(): string {
    const { title, question = "" } = this.exercise ?? {};
    return title || question;
  }

  async setExercise(settings: Settings): Promise<void> {
    this.#typedExercise = settings;
    await this.#rewrite({ settings: settingLines(settings) });
    this.#checkLater();
  }

  async removeExercise(): Promise<void> {
    await this.#rewrite("remove");
    await this.check();
    this.#typedExercise = null;
  }

  /** Moves the question after a command. With null, the default position applies. */
  async askAfter(command: number | null): Promise<void> {
    await this.#rewrite({ ask_after: command });
    await this.check();
  }

  /** Replaces the script with typed text. */
  type(script: string): void {
    this.#typedExercise = null;
    this.script = script;
    this.#checkLater();
  }

  /** Replaces the script, and resolves when it has been analyzed. */
  load(script: string): Promise<void> {
    this.#typedExercise = null;
    this.script = script.replace(/^\uFEFF/, "").replaceAll(/\r+\n?/g, "\n");
    this.typeZooCfg("");
    return this.check();
  }

  /** Loads a stored draft. Its script already has the values of its `zoo.cfg`, and later changes. */
  restore(script: string, zooCfg: string): Promise<void> {
    this.#typedExercise = null;
    this.script = script;
    this.zooCfg = this.#appliedZooCfg = zooCfg;
    this.zooCfgResult = null;
    return this.check();
  }

  typeZooCfg(text: string): void {
    this.zooCfg = text;
    this.#checkLater();
  }

  /** Applies what has been typed, and resolves when the analysis is current. */
  async check(): Promise<void> {
    clearTimeout(this.#timer);
    const text = this.zooCfg;
    if (text === this.#appliedZooCfg) return void (await this.#request(null));
    this.#appliedZooCfg = text;
    const change = text.trim() === "" ? null : await importOf(text);
    if (text !== this.#appliedZooCfg) return;
    if (change && "error" in change) {
      this.zooCfgResult = change;
      return void (await this.#request(null));
    }
    const { rejected, zoo_cfg = null } = (await this.#request(change)) ?? {};
    this.zooCfgResult = rejected ? { error: issueText(rejected) } : zoo_cfg;
  }

  /** Applies the text of a field, unless it is rejected or the user has to choose its reading. */
  async enter(change: Change): Promise<Objection | null> {
    const { readings = [], rejected = null } = (await this.#request(change)) ?? {};
    if (readings.length === 0) return rejected;
    return readings.map((reading) => ({ ...reading, choose: () => this.#choose(reading) }));
  }

  async #choose({ changes }: Reading): Promise<void> {
    await Promise.all(changes.map((change) => this.#request(change)));
  }

  /** Returns the reason if the change is rejected. */
  async apply(change: Change): Promise<Issue | null> {
    return (await this.#request(change))?.rejected ?? null;
  }

  /** Applies the suggested fix of a line, as of the current text. */
  async fix(line: number): Promise<void> {
    await this.check();
    const fix = this.scenario?.diagnostics.find((it) => it.line === line && it.fix)?.fix;
    if (!fix) return;
    await this.apply(fix);
    this.#typedExercise = null;
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #checkLater(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.check(), CHECK_DELAY_MS);
  }

  #rewrite(edit: ExerciseEdit): Promise<void> {
    const send = async (): Promise<void> => {
      const { script } = this;
      const changed = await this.#lab.queries.rewrite(script, edit);
      // The user has typed in the meantime.
      if (script !== this.script) return send();
      this.script = changed ?? script;
    };
    return this.#enqueue(send);
  }

  #request(change: Change | null): Promise<Scenario | null> {
    const send = async (): Promise<Scenario | null> => {
      const { script, scenario: known } = this;
      if (change === null && known?.script === script) return null;
      const scenario = await editScript(this.#lab, script, change);
      // The user has typed in the meantime.
      if (script !== this.script) return change && send();
      if (scenario) [this.script, this.scenario] = [scenario.script, scenario];
      return scenario;
    };
    return this.#enqueue(send);
  }

  /** Requests run one at a time, so that each change builds on the previous one. */
  #enqueue<T>(send: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(send);
    this.#queue = result;
    return result;
  }
}

/** A plain `zoo.cfg` has no mapping or list, and needs no download of the YAML parser. */
async function importOf(text: string): Promise<Change | { error: string }> {
  const plain = { set: "zoo-cfg", text } as const;
  // The simulator rejects a text that is too long.
  if (text.length > SCRIPT_LENGTH_MAX || !/[:-][\s"]/.test(text)) return plain;
  const parser = await import("./yaml-lines").catch(() => null);
  if (!parser) return { error: t("lazy.failed") };
  try {
    return parser.yamlChange(text) ?? plain;
  } catch (error) {
    // An excerpt of the text follows the parser's message.
    const reason = (error as Error).message.replace(/:\n[^]*/, "");
    return { error: t("zooCfg.invalidYaml", { reason }) };
  }
}
