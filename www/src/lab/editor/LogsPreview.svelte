<!-- The servers' logs in aligned columns, so that the transactions that only some have stand out. -->
<script lang="ts">
  import { isSameZxid } from "../../engine/model/zxid";
  import type { Setup } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import { numberChip } from "../../stage/pieces/chip";
  import Piece from "../../stage/pieces/Piece.svelte";

  let { setup }: { setup: Setup } = $props();

  const columns = $derived(
    setup.log_ranges.map(({ first, last, servers }) => ({
      epoch: last.epoch,
      servers,
      text: isSameZxid(first, last)
        ? formatZxid(last)
        : `${formatZxid(first)}..${String(last.counter)}`,
    })),
  );
</script>

{#if columns.length > 0}
  <div class="logs" aria-hidden="true" style:--columns={columns.length}>
    {#each setup.servers as { sid } (sid)}
      <b>S{sid}</b>
      {#each columns as { epoch, servers, text } (text)}
        <span>
          {#if servers.includes(sid)}
            <Piece piece={numberChip(text, epoch)} />
          {/if}
        </span>
      {/each}
    {/each}
  </div>
{/if}

<style>
  .logs {
    display: grid;
    grid-template-columns: auto repeat(var(--columns), minmax(0, max-content));
    align-items: center;
    justify-content: start;
    gap: 0.25rem;
    margin-block: 0.75rem;
    font-size: var(--t-13);
  }

  span :global(svg) {
    max-width: 100%;
  }
</style>
