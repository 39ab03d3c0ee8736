// The simulator of a lesson's or a challenge's page. It is separate, so that the lab keeps its run.
import { onDestroy } from "svelte";

import { t } from "../../i18n/t.svelte";
import type { Lab } from "../../engine/model/lab.svelte";
import { linkQuery } from "../../engine/model/storage/share-link-query";

/** Ties a simulator to the component that is initializing. Call it after the component's `onDestroy`. */
export function ownLab(lab: Lab, isReduced: () => boolean): void {
  // For the browser tests and the developer console.
  const outer = Object.getOwnPropertyDescriptor(window, "zablab");
  Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });

  $effect(() => lab.player.configure({ reducedMotion: isReduced() }));

  onDestroy(() => {
    lab.dispose();
    if (outer) Object.defineProperty(window, "zablab", outer);
    document.title = t("page.title");
  });
}

export async function openInLab(lab: Lab, title: string): Promise<void> {
  const link = await lab.queries.exportAs("zlab");
  if (link) window.location.hash = link.text + linkQuery(title, { view: "servers", detail: "" });
}
