<!-- The words of a line. A color that is written has its symbol before its name. -->
<script lang="ts">
  import { colorOf } from "../../engine/model/picture/value-colors";
  import { isEmphasized, type Part } from "../../i18n/parts";
  import Marks from "../../stage/pieces/Marks.svelte";
  import { colorSymbol } from "../../stage/pieces/value";

  let { parts }: { parts: readonly Part[] } = $props();
</script>

{#each parts as part, index (index)}
  {#if typeof part === "string"}
    {part}
  {:else if part.is === "value"}
    {const color = $derived(colorOf(part.value))}
    <span class={{ colored: color }}>
      {#if color}
        <svg viewBox="-20 -20 40 40" style:background="var(--{color})" aria-hidden="true">
          <Marks marks={[colorSymbol(color, 11)]} />
        </svg>
      {/if}{part.text}
    </span>
  {:else if isEmphasized(part)}
    <b>{part.text}</b>
  {:else}
    {part.text}
  {/if}
{/each}

<style>
  b {
    font-weight: 750;
  }

  .colored {
    white-space: nowrap;
  }

  svg {
    display: inline-block;
    width: 1.1em;
    height: 1.1em;
    margin-right: 0.15em;
    border: 1px solid var(--cell-ink);
    border-radius: 24%;
    vertical-align: -0.2em;
  }
</style>
