<!-- The lab's panel for an open lesson or scenario. It fills its parent. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import type { Arrangement } from "../lesson/layout";
  import type { LabApi } from "../model/api";
  import type { Guide } from "../routing/open-address";
  import Lazy from "../ui/Lazy.svelte";
  import type { Show } from "../ui/views";

  type Props = {
    lab: LabApi;
    guide: Guide;
    onclose: () => void;
    onshow: Show;
    onarrange: (arrangement: Arrangement) => void;
    onhighlight: (hosts: ReadonlySet<Host> | null) => void;
    /** Called with true while a lesson waits for its text to be read, and with false afterwards. */
    onreading: (reading: boolean) => void;
  };
  let { lab, guide, onclose, onshow, onarrange, onhighlight, onreading }: Props = $props();

  const isReading = $derived("lesson" in guide && guide.lesson.mode === "reading");
  $effect(() => {
    onreading(isReading);
    return () => onreading(false);
  });

  // Keeps the current part in the URL, for sharing and for a reload.
  $effect(() => {
    if (!("lesson" in guide)) return;
    const { part, practice } = guide.lesson;
    const { hash } = window.location;
    if (!part || hash.startsWith("#/learn")) return;
    const seed = practice ? `/${practice.seed}` : "";
    const query = /\?.*/.exec(hash)?.[0] ?? "";
    window.history.replaceState(null, "", `#/lesson/${guide.id}/${part.name}${seed}${query}`);
  });
</script>

<div class="guide">
  {#key guide}
    {#if "lesson" in guide}
      {@const { id } = guide}
      <guide.Card {lab} open={guide} {onclose} {onshow} {onarrange} {onhighlight}>
        {#snippet related()}
          <Lazy load={() => import("../reference/RelatedScenarios.svelte")}>
            {#snippet children({ default: RelatedScenarios })}<RelatedScenarios
                lesson={id}
              />{/snippet}
          </Lazy>
        {/snippet}
      </guide.Card>
    {:else}
      <guide.Card {lab} open={guide} {onclose} {onshow} {onarrange} />
    {/if}
  {/key}
</div>

<style>
  .guide {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    height: 100%;
    min-height: 0;
    padding: 1.125rem 1rem;
    background: var(--surface);
    overflow-y: auto;
  }

  @media (width < 45em) {
    .guide {
      height: auto;
      padding: 0.5rem 0.875rem 0.625rem;
    }
  }
</style>
