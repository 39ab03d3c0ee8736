import { currentLanguage, start, t } from "../../i18n/t.svelte";
import type { OpenLesson } from "../../course/lesson/open-lesson";
import type { OpenStory } from "../../course/story-player/own-story";
import type { LabApi } from "../../engine/model/api";
import type { Topic } from "../../engine/model/reruns/what-if.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../../engine/model/setups/presets";
import { sweepIn } from "../../lab/what-if/sweep-query";
import { openAddress } from "../../manual/open-address";
import { applyTheme } from "../../ui/settings.svelte";
import type { StageView } from "../../ui/views";
import type { Command, ParentChannel } from "./parent-channel";
import type { Options } from "./url-options";

/** A lower frame has no room for the text of a story. */
const STORY_HEIGHT_MIN_PX = 420;

/** The state of an embed. Commands are executed one at a time, in order of arrival. */
export class EmbedSession {
  readonly lab: LabApi;
  lesson = $state.raw<OpenLesson | null>(null);
  /** Null if the embed names a step of the scenario, which then opens as a plain run. */
  scenario = $state.raw<OpenStory | null>(null);
  /** The scenario, if it is a story whose text is shown. */
  story = $state.raw<OpenStory | null>(null);
  /** The sweep that the link of the open run names. */
  sweep = $state.raw<Topic | null>(null);
  /** The fragment of the open run, or null until one is open. */
  address = $state<string | null>(null);
  /** The view that the options or the parent page ask for. */
  view = $state<StageView | null>(null);
  readonly #options: Options;
  readonly #parent: ParentChannel;
  #queue: Promise<void> = Promise.resolve();

  constructor(lab: LabApi, options: Options, parent: ParentChannel) {
    this.lab = lab;
    this.#options = options;
    this.#parent = parent;
    this.view = options.view;
  }

  /** The URL that opens the same content outside the embed. */
  get pageLink(): string {
    return `${window.location.pathname}?lang=${currentLanguage()}${this.address ?? ""}`;
  }

  /** Opens a fragment, or the default ensemble if `address` is null. */
  open(address: string | null, step: number | null): Promise<void> {
    return this.#enqueue(() => this.#open(address, step));
  }

  execute(command: Command): Promise<void> {
    return this.#enqueue(() => this.#execute(command));
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(task).catch((error: unknown) => this.lab.refuse(String(error)));
    return this.#queue;
  }

  async #execute(command: Command): Promise<void> {
    const { lab } = this;
    switch (command.do) {
      case "play":
        return lab.player.play();
      case "pause":
        if (this.story) this.story.player.isAutoplaying = false;
        return lab.player.pause();
      case "seek":
        return this.#seek(command.position);
      case "step":
        for (let remaining = Math.abs(command.by); remaining > 0; remaining -= 1) {
          if (!(command.by > 0 ? await lab.player.stepForward() : lab.player.stepBack())) return;
        }
        return;
      case "goto":
        if (command.to === null) return this.#goToStep(command.step ?? 0);
        return this.#open(command.to, command.step);
      case "setTheme":
        return applyTheme(command.theme);
      case "setView":
        this.view = command.view;
        return;
      case "setLang": {
        // A query parameter applies to this frame only and is not saved.
        const url = new URL(window.location.href);
        url.searchParams.set("lang", command.lang);
        window.history.replaceState(null, "", url);
        return start();
      }
    }
  }

  async #open(requested: string | null, step: number | null): Promise<void> {
    const { lab } = this;
    const load = (): Promise<string | null> => this.#load(requested, step);
    const address = await (step === null ? load() : lab.opener.whileOpening(load));
    if (address === null) return;

    this.address = address;
    this.#parent.notify({ is: "ready", position: lab.cursor.position, bugs: [...lab.bugs] });
    const namesStep = step !== null || address.startsWith("#/lab/");
    // A lesson with its text waits for the user.
    if (this.lesson && this.#options.rail) return;
    if (!(this.#options.autoplay ?? !namesStep) || lab.reducedMotion) return;
    if (this.story?.player.isTrying) return;
    if (this.story?.player.shown) this.story.player.isAutoplaying = true;
    else lab.player.play();
  }

  /** Opens a run at a step. Returns its address, or null if it cannot be opened. */
  async #load(address: string | null, step: number | null): Promise<string | null> {
    const { lab } = this;
    await this.lesson?.lesson.close();
    this.lesson = null;
    this.scenario = null;
    this.story = null;
    this.sweep = null;

    if (step !== null && address !== null && /^#\/(scenario|bug)\//.test(address))
      address = await (await import("./released-runs")).releasedAddress(address);
    if (address?.startsWith("#/lesson/")) {
      const lesson = await (
        await import("../../course/lesson/open-lesson")
      ).openLesson(lab, address);
      await lesson?.ready;
      if (!lesson) return null;
      this.lesson = lesson;
    } else {
      const opened = await (address === null
        ? lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT))
        : openAddress(lab, address));
      if (!opened) return null;
      if (typeof opened === "object" && step === null) this.#follow(opened, opened.isStory);
      if (!lab.futureHidden) this.sweep = sweepIn(address ?? "");
      if (lab.ownStory && step === null && !this.sweep) {
        const story = await (await import("../../course/story-player/own-story")).openOwnStory(lab);
        if (story?.player.shown) this.#follow(story, true);
      }
    }

    if (!this.#options.rail) await this.lesson?.lesson.close();

    if (step !== null && this.lesson) {
      const { id, lesson } = this.lesson;
      step = (await import("./released-runs")).currentStep(id, lesson.content.steps, step);
    }
    if (step !== null) await this.#goToStep(step);
    return address ?? "#/lab";
  }

  #follow(scenario: OpenStory, isStory: boolean): void {
    this.scenario = scenario;
    const hasRoom = window.innerHeight >= STORY_HEIGHT_MIN_PX;
    if (isStory && this.#options.rail && hasRoom) this.story = scenario;
  }

  async #goToStep(step: number): Promise<void> {
    const lesson = this.lesson?.lesson;
    if (!lesson) return this.#seek(step);
    const total = lesson.content.steps.length;
    if (step < 1 || step > total) return this.lab.refuse(t("embed.noSection", { step, total }));
    await lesson.goTo(step - 1);
    if (!this.#options.rail) await lesson.close();
  }

  async #seek(position: number): Promise<void> {
    const { lab } = this;
    lab.player.pause();
    if (await lab.player.reach(position)) lab.player.seekPosition(position);
    else lab.refuse(t("embed.noStep", { step: position }));
  }
}
