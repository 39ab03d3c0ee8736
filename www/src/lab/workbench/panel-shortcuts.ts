// The keyboard commands that concern the page rather than the run.
import type { PageCommand } from "../actions/keyboard-shortcuts";
import { requestSearch } from "../../stage/diagram/search-request.svelte";
import { openTarget } from "../inspector/targets";
import type { LabWith } from "../../engine/model/api";
import type { Workspace } from "./workspace.svelte";

export type CommandContext = {
  lab: LabWith<"select">;
  workspace: Workspace;
  focusInspector: () => void;
  announceCaption: () => void;
  announceState: () => void;
  renameBranch: () => void;
};

export function runPageCommand(command: PageCommand, context: CommandContext): void {
  const { lab, workspace } = context;
  switch (command) {
    case "events":
    case "znodes":
    case "checks":
      workspace.show(command);
      return context.focusInspector();
    case "server":
    case "message":
    case "votes":
    case "clients":
    case "sessions":
      workspace.show(openTarget(lab, command));
      return context.focusInspector();
    case "log":
      return workspace.toggleView("logs");
    case "diagram":
    case "data":
      return workspace.toggleView(command);
    case "find":
      workspace.show("diagram");
      return requestSearch();
    case "share":
    case "help":
      workspace.dialog = command;
      return;
    case "inspector":
      workspace.inspectorOpen = !workspace.inspectorOpen;
      return context.focusInspector();
    case "present":
      return workspace.togglePresentation();
    case "escape":
      return workspace.escape();
    // The lesson page handles these keys itself.
    case "lessonNext":
    case "lessonBack":
      return;
    case "repeatCaption":
      return context.announceCaption();
    case "readState":
      return context.announceState();
    case "renameBranch":
      return context.renameBranch();
  }
}
