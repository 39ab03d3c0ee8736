// The simulator of a lesson's or a challenge's page. It is separate, so that the lab keeps its run.
import { onDestroy } from "svelte";

import { t } from "../../i18n/t.svelte";
import type { Lab } from "../../engine/model/lab.svelte";
import { linkQuery } from "../../engine/model/storage/share-link-query";
import { type Arrangement, LINE_UP_MAX } from "../../stage/ensemble/layout/types";

/**
 * Ties a simulator to the component that is initializing. Call it after its `onDestroy`.
 * `close` is called when the component is destroyed, and the simulator lasts until it resolves.
 */
export function ownLab(lab: Lab, isReduced: () => boolean, close?: () => Promise<void>): void {
  // For the browser tests and the developer console.
  const outer = Object.getOwnPropertyDescriptor(window, "zablab");
  Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });

  $effect(() => lab.player.configure({ reducedMotion: isReduced() }));

  onDestroy(() => {
    if (close) void close().finally(() => lab.dispose());
    else lab.dispose();
    if (outer) Object.defineProperty(window, "zablab", outer);
    document.title = t("page.title");
  });
}

/** The picture of a screen. Without an arrangement, it has the stage's default. */
type Look = { view: string; arrangement?: Arrangement | undefined; hasLogs: boolean };

/** Opens the run in the lab, with the same view and arrangement. */
export async function openInLab(
  lab: Lab,
  title: string,
  { view, arrangement, hasLogs }: Look = { view: "servers", hasLogs: true },
): Promise<void> {
  const fitsLineUp = hasLogs && (lab.picture?.servers.length ?? 0) <= LINE_UP_MAX;
  const isLineUp = arrangement ? arrangement === "line-up" : fitsLineUp;
  const shown = { view, detail: "", ...(isLineUp && { arrangement: "line-up" }) };
  const link = await lab.queries.exportAs("zlab");
  if (link) window.location.hash = link.text + linkQuery(title, shown);
}
