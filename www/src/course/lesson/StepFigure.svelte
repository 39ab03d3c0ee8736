<!-- The component of `figures/` that a step names with `@figure`, loaded on demand. -->
<script lang="ts">
  import type { Component } from "svelte";

  import type { LabView } from "../../engine/model/api";
  import Lazy from "../../ui/Lazy.svelte";

  let { lab, name }: { lab: LabView; name: string } = $props();

  const FIGURES = import.meta.glob<Component<{ lab: LabView }>>("./figures/*.svelte", {
    import: "default",
  });
</script>

{#key name}
  <Lazy load={async () => FIGURES[`./figures/${name}.svelte`]?.()}>
    {#snippet children(Figure)}<Figure {lab} />{/snippet}
  </Lazy>
{/key}
