// Loads the tooltips and their texts, which the first view does not need.
import { simulatorDownloaded } from "../../engine/worker-client";
import { loadMessages } from "../../i18n/t.svelte";
import type Tooltips from "./Tooltips.svelte";

/** Resolves to null if they are unavailable: the stage works without them. */
export async function loadTooltips(): Promise<typeof Tooltips | null> {
  await simulatorDownloaded();
  try {
    const [module] = await Promise.all([import("./Tooltips.svelte"), loadMessages()]);
    return module.default;
  } catch {
    return null;
  }
}
