<!-- The files that were not read, or only in part, each with the reason. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { logs } from "./state.svelte";
  import type { Skipped } from "./types";
  import { fileNameOf } from "./wording";

  let { skipped }: { skipped: Skipped[] } = $props();

  // An archive may have thousands of members, so they are rendered on request.
  let isOpen = $state(false);
</script>

<details bind:open={isOpen}>
  <summary>{t("reader.skipped", { number: skipped.length })}</summary>
  {#if isOpen}
    <ul>
      {#each skipped as one (one)}
        <li>
          <code>{fileNameOf(one, logs.files)}</code>
          <span class="muted">{t(`finding.skipped.${one.reason}`)}</span>
        </li>
      {/each}
    </ul>
  {/if}
</details>
