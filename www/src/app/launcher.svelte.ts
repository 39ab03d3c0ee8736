// Opens runs: from the URL, from the tab's saved session, or from a menu.
import { isolate } from "../i18n/format";
import { t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { restoreRun } from "../model/storage.svelte";
import { type Guide, openAddress } from "../routing/open-address";
import { type Example, type ExampleName, EXAMPLES } from "./examples";

/** Marks a history entry whose address has been opened, so that the saved run continues it. */
const OPENED = "opened";

export class Launcher {
  readonly #lab: LabApi;
  #guide = $state.raw<Guide | null>(null);
  #example = $state.raw<{ name: ExampleName; run: number } | null>(null);
  #failedAddress = $state<string | null>(null);
  #loadingGuide = $state(false);
  #visits = 0;
  #restore: boolean;

  readonly #serverCount = $derived.by(() => this.#lab.stepPicture?.servers.length);
  readonly #isPaxos = $derived.by(() => this.#lab.stepPicture?.servers.some(({ paxos }) => paxos));

  /** With `restore`, the first visit reopens the run that this tab had before a reload. */
  constructor(lab: LabApi, restore: boolean) {
    this.#lab = lab;
    this.#restore = restore;
  }

  /** The scenario of the current run. */
  get guide(): Guide | null {
    return this.#guide?.run === this.#lab.runs ? this.#guide : null;
  }

  /** True while a scenario is open or loading. */
  get guided(): boolean {
    return this.#loadingGuide || this.guide !== null;
  }

  /** An address whose scenario or script could not be downloaded. */
  get failedAddress(): string | null {
    return this.#failedAddress;
  }

  /** The name of the current run. */
  get title(): string {
    const { bugs, runs } = this.#lab;
    const count = this.#serverCount;
    if (this.guide) return this.guide.title();
    if (this.#lab.exercise?.title) return isolate(this.#lab.exercise.title);
    if (this.#example?.run === runs) return t(`example.${this.#example.name}`);
    if (count === undefined) return t("scenario.menu");
    if (bugs.length > 0) return t("title.bug", { bugs: [...bugs] });
    if (this.#isPaxos) return t("title.paxos");
    return t("title.ensemble", { count });
  }

  /** Opens what the URL names. Falls back to the default run if nothing else is open. */
  async visit(address: string | null): Promise<void> {
    const isGuided = address !== null && /^#\/scenario\//.test(address);
    const wasOpen = address === null || window.history.state === OPENED;
    const restore = this.#restore && wasOpen && !isGuided;
    const visit = ++this.#visits;
    this.#restore = false;
    this.#failedAddress = null;
    this.#loadingGuide = isGuided;
    if (restore && (await restoreRun(this.#lab))) return;
    if (address !== null) {
      await this.open(address).catch((error: unknown) => {
        console.warn(error);
        this.#failedAddress = address;
      });
    }
    if (visit !== this.#visits) return;
    this.#loadingGuide = false;
    if (!this.#lab.picture) await this.startExample("election");
  }

  /** Rejects if a download fails. */
  async open(address: string): Promise<void> {
    const opened = await openAddress(this.#lab, address);
    window.history.replaceState(OPENED, "");
    this.#failedAddress = null;
    if (typeof opened === "object") this.#guide = opened;
    if (opened && address.startsWith("#/bug/")) this.#autoplay();
  }

  async startExample(name: ExampleName): Promise<void> {
    await this.start(EXAMPLES[name], name);
  }

  async start(
    { script, actions, prepare, play = [], path }: Example,
    name?: ExampleName,
  ): Promise<void> {
    const lab = this.#lab;
    if (!(await lab.open(script, actions))) return;
    const run = lab.runs;
    if (name) this.#example = { name, run };
    if (path) lab.setScenarioPath(path);
    if (prepare) await lab.prepare(prepare, play);
    if (lab.runs === run && (!prepare || play.length > 0)) this.#autoplay();
  }

  /** Closes the scenario and keeps its run. */
  closeGuide(): void {
    this.#guide = null;
    this.#lab.setQuestion(() => false);
    this.#lab.wait("question", false);
    this.clearAddress();
  }

  /** Removes a run's address from the URL once that run is no longer open, so that a reload does not reopen it. */
  clearAddress(): void {
    this.#failedAddress = null;
    if (window.location.hash) window.history.replaceState(null, "", "#/lab");
  }

  #autoplay(): void {
    if (!this.#lab.reducedMotion) this.#lab.play();
  }
}
