// All dialogs. They come together, in one file with what else lies over the lab, when the first of it is asked for, and with the words that they share with
// the card of the first minute.
import { loadBundles } from "../i18n/t.svelte";

await loadBundles("first", "lesson", "runs");

export { default as EnsembleDialog } from "./EnsembleDialog.svelte";
export { default as HelpDialog } from "./HelpDialog.svelte";
export { default as SettingsDialog } from "./SettingsDialog.svelte";
export { default as ShareDialog } from "./ShareDialog.svelte";
