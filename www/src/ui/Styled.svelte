<!-- Shows its content once a style sheet has loaded. Imported styles would join the one sheet that every first visit loads. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  let { href, children }: { href: string; children: Snippet } = $props();

  let isReady = $state(false);
  const show = (): void => void (isReady = true);
</script>

<svelte:head>
  <link rel="stylesheet" {href} onload={show} onerror={show} />
</svelte:head>

{#if isReady}{@render children()}{/if}
