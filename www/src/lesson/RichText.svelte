<!-- Lesson text: spans in backticks are code, and host names and zxids are bold. -->
<script lang="ts">
  let { text }: { text: string } = $props();

  /** The capture group makes `split` keep the matches, at the odd indexes. */
  const MARKUP = /(`[^`]+`|\b[SCAPL]\d\b|\b\d+:\d+\b)/;
</script>

{#each text.split(MARKUP) as part, index (index)}
  {#if index % 2 === 0}
    {part}
  {:else if part.startsWith("`")}
    <code>{part.slice(1, -1)}</code>
  {:else}
    <b>{part}</b>
  {/if}
{/each}

<style>
  b {
    font-weight: 650;
    white-space: nowrap;
  }

  code {
    overflow-wrap: anywhere;
  }
</style>
