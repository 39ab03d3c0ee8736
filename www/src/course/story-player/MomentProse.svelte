<!-- The text of a moment. Hosts are bold, and a zxid looks like its tile in the picture. -->
<script lang="ts">
  import type { Picture } from "../../engine/model/picture/picture";
  import type { Zxid } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import { isEmphasized, type RichPart } from "../../i18n/parts";
  import { epochLook } from "../../stage/pieces/epoch-colors";

  let { parts, picture }: { parts: readonly RichPart[]; picture: Picture | null } = $props();

  /** True if a log has the entry, and no server knows that it is committed. */
  function isPending(zxid: Zxid): boolean {
    const name = formatZxid(zxid);
    const entries = picture?.servers.flatMap(({ log }) => log) ?? [];
    const states = entries
      .filter((entry) => formatZxid(entry.zxid) === name)
      .map(({ state }) => state);
    return (
      states.length > 0 && states.every((state) => ["memory", "disk", "acked"].includes(state))
    );
  }
</script>

{#snippet inline(list: readonly RichPart[])}
  {#each list as part, index (index)}
    {#if typeof part === "string"}
      {part}
    {:else if "parts" in part}
      <svelte:element this={part.is}>{@render inline(part.parts)}</svelte:element>
    {:else if part.is === "zxid"}
      <b
        class="tile"
        class:pending={isPending(part.zxid)}
        style:background="var(--{epochLook(part.zxid.epoch).fill})"
      >
        {part.text}
      </b>
    {:else if isEmphasized(part)}
      <b>{part.text}</b>
    {:else}
      {part.text}
    {/if}
  {/each}
{/snippet}

{@render inline(parts)}

<style>
  b,
  strong {
    color: var(--text);
    font-weight: 650;
  }

  .tile {
    padding-inline: 0.25em;
    border: 1px solid;
    border-radius: 0.3em;
    color: var(--cell-ink);
    font-size: 0.92em;
    white-space: nowrap;
  }

  .pending {
    border-style: dashed;
  }
</style>
