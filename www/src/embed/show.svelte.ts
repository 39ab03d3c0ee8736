// What an embed shows, and what it does when it is told to. One thing is done after the other, in the order of asking.
import { start, t } from "../i18n/t.svelte";
import type { OpenLesson } from "../lesson";
import type { LabApi } from "../model/api";
import { actsOf, DEFAULT, scriptOf } from "../shell/presets";
import type { Theme } from "../shell/settings.svelte";
import { openAddress } from "../shell/visit";
import type { Command, Parent } from "./messages";
import type { Options } from "./options";

/** For this frame only: what the reader has chosen for the lab stays. */
export function showTheme(theme: Theme): void {
  const { dataset } = document.documentElement;
  if (theme === "auto") delete dataset["theme"];
  else dataset["theme"] = theme;
}

export class Show {
  lesson = $state.raw<OpenLesson | null>(null);
  /** What is open; null until something is. */
  address = $state<string | null>(null);
  readonly #options: Options;
  readonly #parent: Parent;
  #last: Promise<void> = Promise.resolve();

  readonly lab: LabApi;

  constructor(lab: LabApi, options: Options, parent: Parent) {
    this.lab = lab;
    this.#options = options;
    this.#parent = parent;
  }

  /** Opens an address; with null, three servers that start. */
  open(to: string | null, step: number | null): Promise<void> {
    return this.#next(() => this.#open(to, step));
  }

  obey(command: Command): Promise<void> {
    return this.#next(() => this.#obey(command));
  }

  leaveLesson(): void {
    this.lesson = null;
    this.lab.setQuestion(() => false);
    this.lab.wait("question", false);
  }

  #next(task: () => Promise<void>): Promise<void> {
    this.#last = this.#last.then(task).catch((error: unknown) => this.lab.refuse(String(error)));
    return this.#last;
  }

  async #obey(command: Command): Promise<void> {
    const { lab } = this;
    switch (command.do) {
      case "play": return lab.play();
      case "pause": return lab.pause();
      case "seek": return this.#seek(command.position);
      case "step":
        for (let left = Math.abs(command.by); left > 0; left -= 1) {
          if (!(command.by > 0 ? await lab.stepForward() : lab.stepBack())) return;
        }
        return;
      case "goto": return command.to === null ? this.#go(command.step ?? 0) : this.#open(command.to, command.step);
      case "setTheme": return showTheme(command.theme);
      case "setLang": {
        // As a parameter, so that it is not kept as the reader's choice.
        const address = new URL(window.location.href);
        address.searchParams.set("lang", command.lang);
        window.history.replaceState(null, "", address);
        return start();
      }
    }
  }

  async #open(to: string | null, step: number | null): Promise<void> {
    const { lab } = this;
    const opened = await (to === null ? lab.open(scriptOf(DEFAULT), actsOf(DEFAULT)) : openAddress(lab, to));
    if (!opened) return;
    this.lesson = opened !== true && "lesson" in opened ? opened : null;
    if (!this.#options.rail) lab.setQuestion(() => false);
    if (step !== null) await this.#go(step);
    this.address = to ?? "#/lab";
    this.#parent.tell({ is: "ready", position: lab.cursor.position, bugs: [...lab.bugs] });
    const isMoment = step !== null || to?.startsWith("#/lab/") === true;
    if ((this.#options.autoplay ?? !isMoment) && !lab.reducedMotion) lab.play();
  }

  async #go(step: number): Promise<void> {
    const lesson = this.lesson?.lesson;
    if (!lesson) return this.#seek(step);
    if (!lesson.parts[step - 1]) return this.lab.refuse(t("embed.noPart", { step, all: lesson.parts.length }));
    await lesson.goTo(step - 1);
    this.lab.pause();
  }

  async #seek(position: number): Promise<void> {
    const { lab } = this;
    lab.pause();
    if (await lab.reach(position)) lab.seekPosition(position);
    else lab.refuse(t("embed.noStep", { step: position }));
  }
}
