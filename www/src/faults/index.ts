// All faults beyond the bar under the stage: their dialog, and the signs of those that last. They come with their words.
import { loadBundles } from "../i18n/t.svelte";

await loadBundles("faults");

export { default as FaultsDialog } from "./FaultsDialog.svelte";
export { default as Mending } from "./Mending.svelte";
export { default as Signs } from "./Signs.svelte";
