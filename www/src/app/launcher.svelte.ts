// Opens runs: from the URL, from the tab's saved session, or from a menu.
import type { OpenStory } from "../course/story-player/own-story";
import { storyAt, SWEEP_SCREEN } from "../course/stories/stories";
import { isolate } from "../i18n/format";
import { currentLanguage, t } from "../i18n/t.svelte";
import type { LabWith } from "../engine/model/api";
import { hasWork } from "../engine/model/commands/run-history.svelte";
import {
  FREE_PLAY,
  freePlayScript,
  type FreePlaySize,
  freePlaySizeOf,
} from "../engine/model/setups/free-play";
import { restoreRun, storedRun } from "../engine/model/storage/stored-runs";
import { sweepIn } from "../lab/what-if/sweep-query";
import { openAddress } from "../manual/open-address";
import type { OpenScenario } from "../manual/open-scenario";
import { type Example, type ExampleName, EXAMPLES } from "./example-runs";

/** Marks a history entry whose address has been opened, so that the saved run continues it. */
const OPENED = "opened";
/** Follows the address of a story while its run is shown in the lab. */
const LAB_QUERY = "?lab";

const asksForLab = (): boolean => window.location.hash.endsWith(LAB_QUERY);
const pathInUrl = (): string => window.location.hash.replace(/\?.*/, "");

export class Launcher {
  readonly #lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "refuse">;
  #guide = $state.raw<OpenScenario | null>(null);
  #ownStory = $state.raw<(OpenStory & { run: number }) | null>(null);
  #example = $state.raw<{ name: ExampleName; run: number } | null>(null);
  #failedAddress = $state<string | null>(null);
  #loadingGuide = $state(false);
  #loadingStory = $state(false);
  #looksCloser = $state(false);
  #visits = 0;
  /** The address that the current run was opened from. */
  #address: string | null = null;
  #restore: boolean;

  readonly #serverCount = $derived.by(() => this.#lab.stepPicture?.servers.length);
  // The lab notifies its readers whenever it has simulated ahead. These change only with the run.
  readonly #bugs = $derived.by(() => this.#lab.bugs);
  readonly #name = $derived.by(() => this.name);
  readonly #isPaxos = $derived.by(() => this.#lab.stepPicture?.servers.some(({ paxos }) => paxos));

  /**
   * With `restore`, the first visit reopens the run that this tab had before a reload.
   * `fragment` is the URL's, so that a story shows its own page from the first frame.
   */
  constructor(
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "refuse">,
    restore: boolean,
    fragment = "",
  ) {
    this.#lab = lab;
    this.#restore = restore;
    this.#loadingStory = storyAt(fragment) !== undefined;
    this.#looksCloser = fragment.endsWith(LAB_QUERY);
  }

  /** The scenario of the current run. */
  get guide(): OpenScenario | null {
    return this.#guide?.run === this.#lab.runs ? this.#guide : null;
  }

  /** The user's story, or the scenario if it is a story and has finished loading. */
  get story(): OpenStory | null {
    if (this.#ownStory?.run === this.#lab.runs) return this.#ownStory;
    return this.guide?.isStory && !this.#loadingGuide ? this.guide : null;
  }

  /** True if the story player takes the place of the lab. */
  get showsStory(): boolean {
    return !this.#looksCloser && (this.#loadingStory || this.story !== null);
  }

  /** True if the current run began as free play. */
  readonly isFreePlay: boolean = $derived.by(() => freePlaySizeOf(this.#lab.source) !== null);

  /** True if the caption suggests what to try next. */
  readonly suggests: boolean = $derived.by(
    () => this.isFreePlay || (this.#isPaxos === true && !this.guided),
  );

  /** True if the run has no settings that an ensemble of another size would lose. */
  readonly isResizable: boolean = $derived.by(
    () => this.isFreePlay || this.#example?.run === this.#lab.runs,
  );

  /** True while a scenario or story is open or loading. */
  get guided(): boolean {
    return this.#loadingGuide || this.guide !== null || this.story !== null;
  }

  /** True while a scenario that is not a story is open or loading. */
  get hasColumn(): boolean {
    return this.guided && !this.#loadingStory && this.story === null;
  }

  /** An address whose scenario or script could not be downloaded. */
  get failedAddress(): string | null {
    return this.#failedAddress;
  }

  /** The name of the current run, or an empty string. */
  get name(): string {
    const { exercise, runs, title } = this.#lab;
    const text = (this.guide ?? this.story)?.text;
    if (text) return text[currentLanguage()].title;
    if (this.#example?.run === runs) return t(`example.${this.#example.name}`);
    return exercise?.title || (title ?? "");
  }

  /** The name of the current run, or else a description. */
  readonly title: string = $derived.by(() => {
    const bugs = this.#bugs;
    const count = this.#serverCount;
    if (this.#name) return isolate(this.#name);
    if (count === undefined) return t("header.scenarios");
    if (bugs.length > 0) return t("title.bug", { bugs: [...bugs] });
    if (this.isFreePlay) return t("title.freePlay");
    if (this.#isPaxos) return t("title.paxos");
    return t("title.ensemble", { count });
  });

  /** True if Back or Forward has returned to the address of the current run. */
  isOpen(address: string | null): boolean {
    return address !== null && address === this.#address && window.history.state === OPENED;
  }

  /** Opens what the URL names. Falls back to free play if nothing else is open. */
  async visit(address: string | null): Promise<void> {
    const isGuided = address !== null && /^#\/scenario\//.test(address);
    const wasOpen = address === null || window.history.state === OPENED;
    const restore = this.#restore && wasOpen;
    const visit = ++this.#visits;
    this.#restore = false;
    this.#failedAddress = null;
    this.#loadingGuide = isGuided;
    this.#loadingStory = address !== null && storyAt(address) !== undefined;
    this.#looksCloser = asksForLab();
    this.#address = address;
    if (restore && !isGuided && (await restoreRun(this.#lab))) return this.showOwnStory();
    const stored = restore && isGuided ? storedRun() : undefined;
    if (address !== null) {
      await this.open(address).catch((error: unknown) => {
        console.warn(error);
        this.#failedAddress = address;
      });
    }
    if (visit !== this.#visits) return;
    const { guide } = this;
    const { outline } = this.#lab;
    // A scenario that the user has not changed stays a prepared run.
    if (
      guide &&
      stored?.view &&
      hasWork(stored.view.history) &&
      (await this.#lab.opener.openLink(stored.link, stored.view))
    ) {
      this.#guide = { ...guide, run: this.#lab.runs };
      if (outline) await this.#lab.opener.setOutline(outline);
    }
    this.#loadingGuide = false;
    this.#loadingStory = false;
    if (this.showsStory && this.story?.player.hasDiverged) this.lookCloser();
    if (!this.#lab.picture) await this.startFreePlay(FREE_PLAY);
    await this.showOwnStory();
  }

  /** Call it when the user's script or link has opened. Between two screens, it stays in the lab. */
  async showOwnStory(): Promise<void> {
    const lab = this.#lab;
    if (!lab.ownStory) return;
    const module = await import("../course/story-player/own-story").catch(() => null);
    if (!module) return lab.refuse(t("lazy.failed"));
    const story = await module.openOwnStory(lab);
    if (!story) return;
    this.#ownStory = { ...story, run: lab.runs };
    this.#looksCloser = !story.player.shown || sweepIn(window.location.hash) !== null;
  }

  /** Rejects if a download fails. */
  async open(address: string): Promise<void> {
    const query = address.startsWith("#/lab/") ? /\?.*/.exec(window.location.hash) : null;
    const visit = this.#visits;
    const opened = await openAddress(this.#lab, address + (query?.[0] ?? ""));
    if (visit !== this.#visits) return;
    this.#address = opened ? address : null;
    window.history.replaceState(OPENED, "");
    this.#failedAddress = null;
    if (typeof opened === "object") this.#guide = opened;
    if (opened && address.startsWith("#/bug/")) this.#autoplay();
  }

  async startFreePlay(size: FreePlaySize): Promise<void> {
    await this.#lab.opener.openAtRest(freePlayScript(size));
  }

  async startExample(name: ExampleName): Promise<void> {
    await this.start(EXAMPLES[name], name);
  }

  async start(
    { script, actions, prepare, play = [], path, isAtRest }: Example,
    name?: ExampleName,
  ): Promise<void> {
    const lab = this.#lab;
    const run = await lab.opener.whileOpening(async () => {
      if (!(await lab.opener.open(script, actions))) return null;
      const run = lab.runs;
      if (name) {
        this.#example = { name, run };
        lab.opener.setTitle(t(`example.${name}`));
      }
      if (path) lab.opener.setScenarioPath(path);
      if (prepare) await lab.edits.prepare(prepare, play);
      return run;
    });
    if (lab.runs !== run) return;
    if (isAtRest) await lab.player.skipToRest();
    else if (!prepare || play.length > 0) this.#autoplay();
  }

  /** The address of a built-in story's current screen, unless the user has changed the run. */
  get screenAddress(): string | null {
    if (!this.guide || !this.story || this.story.player.hasDiverged) return null;
    const { scenario, player } = this.guide;
    const screen = player.isTrying ? SWEEP_SCREEN : player.screens[player.index]?.text.key;
    return `#/scenario/${scenario.id}${player.index > 0 ? `/${screen}` : ""}`;
  }

  /** Shows the story's run in the lab. The browser's Back button then returns to the story. */
  lookCloser(): void {
    this.#lab.player.pause();
    this.#looksCloser = true;
    // The user's story has no address of its own.
    if (!this.guide) return;
    // A link that failed to open has left the story without an address.
    this.#address ??= this.screenAddress;
    window.history.pushState(OPENED, "", `${this.#address}${LAB_QUERY}`);
  }

  /** Continues the story at the last screen that the run has reached. */
  async returnToStory(): Promise<void> {
    if (asksForLab()) window.history.replaceState(OPENED, "", pathInUrl());
    await this.story?.player.resume();
    this.#looksCloser = false;
  }

  /** Follows Back and Forward between a story and its run in the lab. */
  followHistory(): void {
    if (asksForLab()) this.#looksCloser = true;
    else if (this.#looksCloser && this.guide) void this.returnToStory();
  }

  /** Puts another address of the open run into the URL, so that a reload returns there. */
  replaceAddress(address: string): void {
    // The user may already be on the way to another page.
    if (window.location.hash !== this.#address) return;
    this.#address = address;
    window.history.replaceState(OPENED, "", address);
  }

  /** True if the URL still names a scenario that a rerun with other settings has replaced. */
  get hasStaleAddress(): boolean {
    if (this.#guide === null || this.guided || this.#failedAddress !== null) return false;
    return pathInUrl() === this.#address && this.#address.startsWith("#/scenario/");
  }

  /** Closes the scenario and keeps its run. */
  closeGuide(): void {
    this.#guide = null;
    this.#ownStory = null;
    this.clearAddress();
  }

  /** Removes a run's address from the URL once that run is no longer open, so that a reload does not reopen it. */
  clearAddress(): void {
    this.#address = null;
    this.#failedAddress = null;
    if (window.location.hash) window.history.replaceState(null, "", "#/lab");
  }

  #autoplay(): void {
    if (!this.#lab.reducedMotion) this.#lab.player.play();
  }
}
