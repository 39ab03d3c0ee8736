<!-- The stages of an outage whose cause has changed, folded. -->
<script lang="ts">
  import type { StageFrame } from "../../../engine/types";
  import { captionFor, type Scene } from "../../../i18n/caption";
  import { t } from "../../../i18n/t.svelte";
  import { spanText } from "./wording";

  type Props = { scene: Scene; stages: readonly StageFrame[] };
  let { scene, stages }: Props = $props();
</script>

<details class="inspector-fold" data-stages>
  <summary>{t("why.stages")}</summary>
  <ol class="plain-list">
    {#each stages as { from_us, to_us, cause } (from_us)}
      <li>
        <small class="muted">{spanText(from_us, to_us)}</small>
        <p>{captionFor(scene, [cause]).text}</p>
      </li>
    {/each}
  </ol>
</details>

<style>
  li {
    padding-block: 0.1875rem;
  }
</style>
