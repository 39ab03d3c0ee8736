<!-- The transcript of a console. zkCli's text is always English, and hints are translated. -->
<script lang="ts" generics="Hint extends string">
  import type { ConsoleEntry } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { displayText } from "./transcript";

  type Props = {
    entries: readonly (Omit<ConsoleEntry, "hint"> & { hint?: Hint })[];
    /** The number of earlier entries that the caller has discarded. */
    discarded?: number;
    omittedText: string;
    explain: (hint: Hint) => string;
  };
  let { entries, discarded = 0, omittedText, explain }: Props = $props();

  const SHOWN_MAX = 1_000;

  const omitted = $derived(Math.max(0, entries.length - SHOWN_MAX));
</script>

<div role="log" aria-label={t("console.transcript")}>
  {#if discarded + omitted > 0}<p>{omittedText}</p>{/if}
  {#each entries.slice(omitted) as entry, index (discarded + omitted + index)}
    {#if entry.kind !== "hint"}
      <div class="entry {entry.kind}" lang="en" translate="no">
        {#if entry.prompt}<span class="muted">{entry.prompt}</span>{/if}<bdi>
          {displayText(entry)}
        </bdi>
      </div>
    {/if}
    {#if entry.hint}<p>{explain(entry.hint)}</p>{/if}
  {/each}
</div>

<style>
  .entry {
    min-height: var(--console-line);
  }

  span,
  bdi {
    direction: ltr;
    overflow-wrap: anywhere;
    tab-size: 4;
    white-space: pre-wrap;
  }

  span,
  .warning {
    font-weight: 400;
  }

  .command {
    font-weight: 700;
  }

  .error {
    color: var(--danger);
  }

  .event {
    color: var(--m-client);
    font-weight: 700;
  }
</style>
