<!-- The band under the logs: the picked entry, the reason for a repair, or the legend. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Piece from "../pieces/Piece.svelte";
  import type { Table } from "./align-by-zxid";
  import { legendOf } from "./legend";

  type Props = { table: Table; text: string | null; isSpoiler: boolean };
  let { table, text, isSpoiler }: Props = $props();
</script>

<div class="note">
  {#if text === null}
    <ul class="plain-list muted" aria-label={t("nav.legend")}>
      {#each legendOf(table) as { symbol, text: meaning, isSpoiler: isHint } (meaning)}
        <li data-spoiler={isHint ? "" : undefined}><Piece piece={symbol} />{meaning}</li>
      {/each}
    </ul>
  {:else}
    <p data-spoiler={isSpoiler ? "" : undefined}>{text}</p>
  {/if}
</div>

<style>
  .note {
    display: grid;
    align-content: center;
    height: 100%;
    padding: 0 0.875rem;
    overflow: hidden;
    text-align: center;
  }

  p {
    max-height: 2.6em;
    font-size: clamp(0.8125rem, 1.9cqi, 1rem);
    font-weight: 600;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  ul,
  li {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.375rem;
  }

  li {
    height: 1.375rem;
  }

  /* What does not fit into two lines is left out. */
  ul {
    flex-wrap: wrap;
    max-height: 2.75rem;
    overflow: hidden;
    gap: 0 clamp(0.5rem, 2.5cqi, 1.125rem);
    font-size: clamp(0.75rem, 2cqi, 0.8125rem);
  }
</style>
