// What lays hands on the run: the bar of faults, the time axis and its buttons, the tool that waits for its target, the
// commands of keys. There is nothing to act on before the core has come, so this is loaded beside it.
import type { LabApi } from "../model/api";
import { Commander, type PageActs } from "./commander";
import Crumb from "./Crumb.svelte";
import Drop from "./Drop.svelte";
import Faults from "./Faults.svelte";
import Hint from "./Hint.svelte";
import Keep from "./Keep.svelte";
import { meant, type Pressed } from "./keys";
import { Palette } from "./palette.svelte";
import Transport from "./Transport.svelte";

export type Hands = {
  Crumb: typeof Crumb;
  Drop: typeof Drop;
  Faults: typeof Faults;
  Hint: typeof Hint;
  Keep: typeof Keep;
  Transport: typeof Transport;
  palette: Palette;
  /** Carries out what a key means, if it means something here. */
  press: (event: KeyboardEvent, letters: boolean) => void;
};

export const handsFor = (lab: LabApi, page: PageActs): Hands => {
  const palette = new Palette(lab, page.write);
  const commander = new Commander(lab, palette, page);
  return {
    Crumb,
    Drop,
    Faults,
    Hint,
    Keep,
    Transport,
    palette,
    press: (event, letters) => {
      if (leavesField(event)) return;
      if (palette.tool === "wall" && endsWall(event)) {
        event.preventDefault();
        return palette.build();
      }
      const command = isForOthers(event) ? null : meant(pressed(event), letters);
      if (!command) return;
      event.preventDefault();
      commander.run(command);
    },
  };
};

/** Enter builds the wall, unless it presses something, such as a server that is not marked yet. */
const endsWall = ({ key, target }: KeyboardEvent): boolean =>
  key === "Enter" && !(target instanceof Element && target.closest("button:not([data-first]), a, input, select, dialog"));

/** Escape ends typing, so that letters are keys again; what is open stays so. */
const leavesField = (event: KeyboardEvent): boolean => {
  const { target } = event;
  // What composes characters has this key for itself.
  if (event.key !== "Escape" || event.defaultPrevented || event.isComposing || !(target instanceof HTMLElement)) return false;
  if (!target.matches("input:not([type=range], [type=checkbox], [type=radio]), textarea") || target.closest("dialog")) return false;
  event.preventDefault();
  const pane = target.closest<HTMLElement>("#pane");
  if (pane) pane.focus();
  else target.blur();
  return true;
};

const TYPING = "input:not([type=range], [type=checkbox], [type=radio]), textarea, select, [role=menu]";

const isForOthers = (event: KeyboardEvent): boolean => {
  const at = event.target instanceof Element ? event.target : null;
  if (event.defaultPrevented || at?.closest(TYPING)) return true;
  // A dialog has all keys, also when what had the focus in it is gone.
  if (document.querySelector("dialog[open]")) return true;
  // Beside the stage these scroll what one reads.
  if (/^(Home|End|Page)/.test(event.key) && at?.closest(".inspector")) return true;
  // A button's own keys stay its own. On the stage Enter selects, and a space is for time, wherever the focus is.
  return event.key === " " && at?.closest("button, a, label") != null && !at.closest("[data-host]");
};

const pressed = (event: KeyboardEvent): Pressed => ({
  key: event.key, shift: event.shiftKey, control: event.ctrlKey || event.metaKey, alt: event.altKey,
});
