<!-- A sweep for an exported image. It grows with its table. -->
<script lang="ts">
  import type { ComponentProps } from "svelte";

  import SweepPanel from "./SweepPanel.svelte";

  let props: Omit<ComponentProps<typeof SweepPanel>, "onwatch" | "onclose"> = $props();
</script>

<div class="figure flex-column" data-export="content">
  <SweepPanel {...props} onwatch={() => undefined} onclose={() => undefined} />
</div>

<style>
  .figure {
    min-height: 40rem;
    padding: 0.75rem;
    background: var(--surface);
  }

  .figure :global(.table) {
    contain: none;
  }
</style>
