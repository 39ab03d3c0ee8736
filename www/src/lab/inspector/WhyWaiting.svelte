<!-- Explains what the selected server, client or write is waiting for, back to the fault. -->
<script lang="ts">
  import type { Narration } from "../../engine/types";
  import { captionFor } from "../../i18n/caption";
  import { differenceOf, smallerDifference } from "../../i18n/differences";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { selectedWait } from "../../engine/model/picture/why-waiting";
  import DifferenceLink from "../../ui/DifferenceLink.svelte";
  import TimeLink from "./details/TimeLink.svelte";

  let { lab }: { lab: LabWith<"player" | "select"> } = $props();

  const wait = $derived(selectedWait(lab.stepPicture, lab.selection));
  const client = $derived(lab.stepPicture?.clients.find(({ host }) => host === wait?.host));
  /** An action on several hosts is narrated at its last step. */
  const narrated = (position: number): number =>
    lab.recording?.timeMap.stopAfter(position - 1) ?? position;
  const textOf = (items: readonly Narration[]): string =>
    lab.stepPicture ? captionFor(lab.stepPicture, items).text : "";
</script>

{#snippet row(items: readonly Narration[], position: number | null)}
  <li>
    <span>{textOf(items)} <DifferenceLink difference={differenceOf(items)} /></span>
    {#if position !== null}<TimeLink {lab} position={narrated(position)} />{/if}
  </li>
{/snippet}

{#if wait && !lab.futureHidden}
  <section aria-label={t("why.waiting")}>
    <h2>{t("why.waiting")}</h2>
    <ul>
      {#each wait.reasons as { item, since }, index (index)}{@render row([item], since)}{/each}
    </ul>
    {#if
      client?.state === "Disconnected" && client.session && !client.real && wait.reasons.length > 1
    }
      <DifferenceLink difference={smallerDifference("the-labs-clients")} />
    {/if}
    {#if wait.earlier.length > 0}
      <h2>{t("why.earlier")}</h2>
      <ul>
        {#each wait.earlier as position (position)}
          {@render row(lab.frameAt(narrated(position))?.narration ?? [], position)}
        {/each}
      </ul>
    {/if}
  </section>
{/if}

<style>
  section {
    margin: -0.75rem -1.25rem 1rem;
    padding: 0.375rem 1.25rem 0.5rem;
    border-bottom: 1px solid var(--hair);
    background: var(--raised);
  }

  section:first-child {
    margin-top: -1.125rem;
  }

  h2 {
    margin-top: 0.375rem;
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 600;
  }

  ul {
    padding: 0;
  }

  li {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: baseline;
    gap: 0.5rem;
    min-height: 1.75rem;
    padding-block: 0.1875rem;
  }

  ul:first-of-type li:first-child {
    font-weight: 650;
  }
</style>
