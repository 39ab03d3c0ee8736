// Which views, panels and dialogs of the lab are open.
import { innerWidth } from "svelte/reactivity/window";

import type { Host } from "../../engine/types";
import { DIAGRAM_MODES, type DiagramMode } from "../../stage/diagram/mode";
import type { Spotlight } from "../band/spotlight";
import type { EditorStart } from "../editor/initial-content";
import type { Omission } from "../../engine/model/reruns/run-without";
import type { LinkView } from "../../engine/model/storage/share-link-query";
import { readText, writeText } from "../../engine/model/storage/browser-storage";
import type { Level } from "../../stage/ensemble/detail-levels";
import type { Arrangement } from "../../stage/ensemble/layout/types";
import type { Settings } from "../../ui/settings.svelte";
import { remInPixels, viewport } from "../../ui/breakpoints.svelte";
import { isTab, type Show, STAGE_VIEWS, type StageView, type Tab } from "../../ui/views";

export type DialogName = "editor" | "open" | "bugs" | "share" | "help" | "without";

const STORAGE_KEY = "zablab.workspace";
/** In rem. */
const PANEL_WIDTH_MIN = 20;
const STAGE_WIDTH_MIN = 30;

export class Workspace {
  view = $state<StageView>("servers");
  diagramMode = $state<DiagramMode>("arrows");
  tab = $state<Tab>("events");
  /** The host whose beliefs the stage shows. */
  viewpoint = $state<Host | null>(null);
  /** The arrangement of the story or lesson that the run comes from. */
  arrangement = $state<Arrangement | null>(null);
  dialog = $state<DialogName | null>(null);
  presenting = $state(false);
  /** What the text of a scenario names at the current step. */
  spotlight = $state.raw<Spotlight | null>(null);
  /** The view to which a scenario gives the room of the band. */
  viewWithoutBand = $state<StageView | null>(null);
  editorStart: EditorStart = {};
  /** What the dialog `without` leaves out. */
  omission: Omission | null = null;

  readonly #settings: Settings;
  /** In a narrow window the inspector covers part of the stage, so it starts closed and its state is not saved. */
  #overlayOpen = $state(false);
  /** Overrides the saved state of the docked inspector during a lesson. */
  #guidedOpen = $state<boolean | null>(null);

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Saves the view, the tab and the open dialog for a reload. */
  save(): void {
    writeText("tab", STORAGE_KEY, [this.view, this.tab, this.diagramMode, this.dialog].join(" "));
  }

  /** Returns true if the editor was open. */
  restore(): boolean {
    const saved = readText("tab", STORAGE_KEY)?.split(" ") ?? [];
    this.view = STAGE_VIEWS.find((view) => saved.includes(view)) ?? this.view;
    this.tab = saved.find(isTab) ?? this.tab;
    if (saved.includes("table")) this.diagramMode = "table";
    return saved.includes("editor");
  }

  /** What a link to a view says about it. */
  linkView(view: StageView): LinkView {
    const mode = this.diagramMode === "arrows" ? "" : this.diagramMode;
    const detail = view === "diagram" ? mode : view === "servers" ? this.viewpoint : null;
    const isLineUp = view === "servers" && this.arrangement === "line-up";
    return { view, detail: detail ?? "", ...(isLineUp && { arrangement: "line-up" }) };
  }

  showLinkView({ view, detail }: LinkView): void {
    const known = [...STAGE_VIEWS, "quorum" as const].find((name) => name === view);
    if (known) this.show(known);
    if (view === "servers") this.viewpoint = detail || null;
    if (view === "diagram")
      this.diagramMode = DIAGRAM_MODES.find((mode) => mode === detail) ?? "arrows";
  }

  get level(): Level {
    return this.#settings.simple ? "simple" : "protocol";
  }

  set level(level: Level) {
    this.#settings.set("simple", level === "simple");
  }

  get ruleOpen(): boolean {
    return this.#settings.ruleOpen;
  }

  set ruleOpen(open: boolean) {
    this.#settings.set("ruleOpen", open);
  }

  /** The inspector's tab, if the inspector is in view. */
  get openTab(): Tab | null {
    return this.inspectorOpen ? this.tab : null;
  }

  /** True if the inspector opens in the column beside the stage. */
  get inspectorDocked(): boolean {
    return viewport.wide && !this.presenting;
  }

  /** The width in rem of the inspector, and of the evidence in the same column. */
  readonly panelWidth: { current: number; min: number; max: number } = $derived.by(() => {
    // The size of a rem depends on both.
    void [this.#settings.textSize, this.presenting];
    const windowWidth = (innerWidth.current ?? 0) / remInPixels();
    const max = Math.max(PANEL_WIDTH_MIN, windowWidth - STAGE_WIDTH_MIN);
    const current = Math.max(PANEL_WIDTH_MIN, Math.min(max, this.#settings.inspectorWidth));
    return { current, min: PANEL_WIDTH_MIN, max };
  });

  /** True while the inspector takes the lower part of a phone's screen. */
  get sheetOpen(): boolean {
    return viewport.phone && this.inspectorOpen;
  }

  get inspectorOpen(): boolean {
    if (!this.inspectorDocked) return this.#overlayOpen;
    return this.#guidedOpen ?? !this.#settings.inspectorFolded;
  }

  set inspectorOpen(open: boolean) {
    if (open === this.inspectorOpen) return;
    if (!this.inspectorDocked) this.#overlayOpen = open;
    else if (this.#guidedOpen !== null) this.#guidedOpen = open;
    else this.#settings.set("inspectorFolded", !open);
  }

  readonly show: Show = (target) => {
    if (isTab(target)) {
      this.tab = target;
      this.inspectorOpen = true;
    } else {
      this.view = target;
      this.uncoverStage();
    }
  };

  /** Shows what a step of a lesson needs. Without a tab, the inspector is folded. */
  arrange({ view, tab }: { view: StageView; tab: Tab | null }): void {
    this.show(view);
    this.tab = tab ?? this.tab;
    this.#guidedOpen = tab !== null;
  }

  /** A lesson or scenario starts with the inspector folded. Afterwards, the saved state applies again. */
  setGuided(guided: boolean): void {
    this.#guidedOpen = guided ? (this.#guidedOpen ?? false) : null;
  }

  /** Opens the scenario editor, by default with the script of the current run. */
  edit(start: EditorStart = {}): void {
    this.editorStart = start;
    this.dialog = "editor";
  }

  readonly runWithout = (omission: Omission): void => {
    this.omission = omission;
    this.dialog = "without";
  };

  /** Folds the inspector if it was opened for Why?. */
  closeWhy(): void {
    if (this.openTab === "now") this.inspectorOpen = false;
  }

  showDiagram(mode: DiagramMode): void {
    this.diagramMode = mode;
    this.show("diagram");
  }

  /** Switches to a view, or from that view back to the servers. */
  toggleView(view: StageView): void {
    this.show(this.view === view ? "servers" : view);
  }

  togglePresentation(): void {
    this.presenting = !this.presenting;
    this.uncoverStage();
  }

  uncoverStage(): void {
    this.#overlayOpen = false;
  }

  /** Closes the inspector's overlay, or else leaves presentation mode. */
  escape(): void {
    if (this.#overlayOpen && !this.inspectorDocked) this.uncoverStage();
    else this.presenting = false;
  }
}
