<!-- The layout of a Details tab. It scrolls to the top when the selection changes. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { LabWith } from "../../../engine/model/api";
  import Icon from "../../../ui/Icon.svelte";
  import { getPanel } from "../navigation";

  /** `back` labels the link to the overview, and is null in the overview itself. */
  let { lab, back, children }: { lab: LabWith<"select">; back: string | null; children: Snippet } =
    $props();

  const panel = getPanel();
  const selectionKey = $derived(JSON.stringify(lab.selection));
  $effect.pre(() => {
    void selectionKey;
    panel()?.scrollTo({ top: 0 });
  });

  function showOverview(): void {
    lab.select(null);
    panel()?.focus({ preventScroll: true });
  }
</script>

<div class="details grid-column">
  {#if back !== null}
    <button type="button" class="inspector-link back" onclick={showOverview}>
      <Icon name="back" size={12} />{back}
    </button>
  {/if}
  {@render children()}
</div>

<style>
  .details {
    gap: 0.625rem;
  }

  /* In a wide panel, only the aligned logs use the whole width. */
  .details > :global(:not([data-section="logs"])) {
    max-width: 34rem;
  }

  .back {
    display: flex;
    align-items: center;
    gap: 0.125rem;
    margin: -0.75rem 0 -0.625rem -0.1875rem;
    color: var(--muted);
    font-size: var(--t-12);
  }
</style>
