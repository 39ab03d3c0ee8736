<!-- What has gone wrong in the run: first the harm, then the mechanism. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { endingText } from "../../i18n/ending";

  let { lab }: { lab: LabView } = $props();

  const picture = $derived(lab.stepPicture);
  const ending = $derived(picture?.ending && endingText(picture, picture.ending));
</script>

{#if ending}
  <p role="alert"><b class="text-danger">{ending.harm}</b> {ending.mechanism}</p>
{/if}

<style>
  p {
    flex: none;
    padding: 0.25rem 0.75rem;
    border: 1px solid var(--danger);
    border-radius: var(--r-m);
    background: var(--danger-bg);
    font-size: var(--t-14);
    line-height: 1.3;
  }
</style>
