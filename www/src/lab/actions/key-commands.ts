// Handles the lab's keyboard shortcuts. keyboard-shortcuts.ts defines which key means which command.
import type { LabWith, StepBy } from "../../engine/model/api";
import type { Selection } from "../../engine/model/picture/picture";
import { type ActionId, findAction } from "./available-actions";
import { type Command, commandFor, type PageCommand } from "./keyboard-shortcuts";
import { showNotice } from "./notice.svelte";
import type { PendingAction, TargetedAction } from "./choose-target";
import { changeSpeed, goToEnd, stepBack, stepForward } from "./playback-commands";
import { isComposing } from "../../ui/input-method";

/** The parts of the page that actions need. */
export type Page = {
  select(selection: Selection): unknown;
  /** Moves the keyboard focus to a server. */
  focusServer?(sid: number): void;
  command?(name: PageCommand): void;
};

/** The part of `ActionController` that keys use. */
export interface CommandTarget {
  readonly pending: PendingAction | null;
  pick(selection: Selection): boolean;
  trigger(id: TargetedAction | "heal", selection: Selection): void;
  chooseLink(selection: Selection): void;
  choosePartition(selection: Selection): void;
  applyPartition(): void;
  healAll(): void;
  openRequest(): void;
  openFaults(): void;
  openMenu(): void;
  cancel(): boolean;
}

const TEXT_FIELD = "input:not([type=range], [type=checkbox], [type=radio]), textarea";

export function handleKey(
  event: KeyboardEvent,
  letters: boolean,
  lab: LabWith<"player" | "edits">,
  actions: CommandTarget,
  page: Page,
): void {
  if (event.defaultPrevented || isComposing(event)) return;
  const target = event.target instanceof HTMLElement ? event.target : null;
  // A modal dialog gets all keys, even if its focused element has been removed.
  if (document.querySelector("dialog[open]")) return;

  if (event.key === "Escape" && target?.matches(TEXT_FIELD)) {
    event.preventDefault();
    // The focus stays in the surrounding panel, where the shortcuts apply.
    const panel = target.closest<HTMLElement>("[role=tabpanel][tabindex]");
    if (panel) panel.focus({ preventScroll: true });
    else target.blur();
  } else if (event.key === "Enter" && confirmsPartition(actions.pending, target)) {
    event.preventDefault();
    actions.applyPartition();
  } else if (!target || !belongsToElement(event.key, target)) {
    const command = commandFor(event, letters);
    if (!command) return;
    event.preventDefault();
    execute(command, event, lab, actions, page);
  }
}

/** Enter confirms a partition, unless it activates a control such as an unchosen server. */
function confirmsPartition(pending: PendingAction | null, target: HTMLElement | null): boolean {
  if (pending?.kind !== "partition") return false;
  const isChosen = pending.side.some((sid) => target?.dataset["host"] === `s${sid}`);
  return isChosen || !target?.closest("button, a, input, select");
}

function belongsToElement(key: string, target: HTMLElement): boolean {
  if (target.closest(`${TEXT_FIELD}, select, [role=menu]`)) return true;
  // These keys scroll a side panel.
  if (/^(Home|End|Page)/.test(key)) return target.closest("aside") !== null;
  // Space activates a control, but on the stage it plays and pauses.
  return (
    key === " " &&
    target.closest("button, a, label, summary") !== null &&
    !target.closest("[data-host]")
  );
}

function execute(
  command: Command,
  event: KeyboardEvent,
  lab: LabWith<"player" | "edits">,
  actions: CommandTarget,
  page: Page,
): void {
  // With the focus on another piece, a shortcut must not hit the piece selected earlier. A
  // message is the exception: it is selected with the arrow keys from its sender or receiver.
  const focusIsElsewhere =
    event.target instanceof Element &&
    event.target.matches('[data-host][aria-pressed="false"]:focus-visible');
  const selection = focusIsElsewhere && lab.selection?.kind !== "flight" ? null : lab.selection;
  const applies = (id: ActionId): boolean =>
    lab.picture !== null && findAction(id, selection, lab.picture) !== undefined;
  const ownSteps: StepBy = lab.selection?.kind === "server" ? { server: lab.selection.sid } : {};

  switch (command) {
    case "togglePlay":
      return lab.player.toggle();
    case "stepForward":
      return void stepForward(lab);
    case "stepBack":
      return stepBack(lab);
    case "nextMilestone":
      return void stepForward(lab, { chapter: true });
    case "previousMilestone":
      return stepBack(lab, { chapter: true });
    case "nextServerStep":
      return void stepForward(lab, ownSteps);
    case "previousServerStep":
      return stepBack(lab, ownSteps);
    case "start":
      return lab.player.toStart();
    case "end":
      return void goToEnd(lab);
    case "pageForward":
      return void stepForward(lab, { chapter: true });
    case "pageBack":
      return stepBack(lab, { chapter: true });
    case "slower":
      return changeSpeed(lab, -1);
    case "faster":
      return changeSpeed(lab, 1);
    case "previousBranch":
      return switchBranch(lab, -1);
    case "nextBranch":
      return switchBranch(lab, 1);
    case "undo":
      if (lab.picture?.real) return showNotice("actions.notice.realUndo");
      return lab.canUndo ? void lab.edits.undo() : showNotice("actions.notice.noUndo");
    case "redo":
      return lab.canRedo ? void lab.edits.redo() : showNotice("actions.notice.noRedo");
    case "selectServer":
      return selectServer(Number(event.key), lab, actions, page);
    case "focusActions":
      return actions.openMenu();
    case "crashOrStart":
      return actions.trigger(applies("start") ? "start" : "crash", selection);
    case "blockLink":
      if (selection?.kind !== "server" && applies("heal"))
        return actions.trigger("heal", selection);
      return actions.chooseLink(selection);
    case "partition":
      return actions.choosePartition(null);
    case "healAll":
      return actions.healAll();
    case "hold":
      return actions.trigger(applies("release") ? "release" : "hold", selection);
    case "drop":
    case "deliver":
    case "duplicate":
    case "earlier":
    case "later":
      return actions.trigger(command, selection);
    case "request":
      return actions.openRequest();
    case "allFaults":
      return actions.openFaults();
    case "escape":
      if (actions.cancel()) return;
      page.select(null);
      return page.command?.(command);
    default:
      return page.command?.(command);
  }
}

function selectServer(
  sid: number,
  lab: LabWith<"player" | "edits">,
  actions: CommandTarget,
  page: Page,
): void {
  if (!lab.picture?.servers.some((server) => server.sid === sid)) return;
  const selection = { kind: "server", sid } as const;
  if (!actions.pick(selection)) page.select(selection);
  page.focusServer?.(sid);
}

function switchBranch(lab: LabWith<"player" | "edits">, by: 1 | -1): void {
  const { lanes } = lab;
  const next = lanes.at((lanes.findIndex(({ current }) => current) + by) % lanes.length);
  if (next && !next.current) void lab.edits.switchBranch(next.id);
  else showNotice("actions.notice.oneBranch");
}
