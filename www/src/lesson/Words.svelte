<!-- Words of a lesson: what stands in backticks is code, and the names of pieces stand out. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

{#each text.split(/(`[^`]+`|\b[SCAPL]\d\b|\be\d+·\d+)/) as piece, n (n)}
  {#if n % 2 === 0}{piece}{:else if piece.startsWith("`")}<code>{piece.slice(1, -1)}</code>{:else}<b>{piece}</b>{/if}
{/each}

<style>
  b { font-weight: 650; white-space: nowrap; }
  code { overflow-wrap: anywhere; }
</style>
