<!-- Lists the known bugs. Each opens as a script that triggers it, or as an ensemble to experiment with. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { bugSetup } from "../../engine/model/setups/bug-setups";
  import type { RunSetup } from "../../engine/model/setups/presets";
  import Dialog from "../../ui/Dialog.svelte";
  import Icon from "../../ui/Icon.svelte";
  import BugList from "./BugList.svelte";
  import { scriptOfBug } from "./scripts";

  let { onstart, onclose }: { onstart: (setup: RunSetup) => void; onclose: () => void } = $props();

  /** Makes the link fire `hashchange` even if its bug is already open. */
  function resetAddress(): void {
    window.history.replaceState(null, "", "#/lab");
  }
</script>

<Dialog title={t("bugs.title")} wide {onclose}>
  <div class="bugs">
    <p class="muted">{t("bugs.how")}</p>
    <BugList heading="h3" autofocus>
      {#snippet actions(bug, description)}
        {#if scriptOfBug(bug)}
          <a
            class="button"
            href="#/bug/{bug}"
            aria-describedby={description}
            onclick={resetAddress}
          >
            <Icon name="play" size={14} />{t("bugs.watch")}
          </a>
        {/if}
        <button
          class="button quiet"
          aria-describedby={description}
          onclick={() => onstart(bugSetup(bug))}
        >
          {t("bugs.play")}
        </button>
      {/snippet}
    </BugList>
  </div>
</Dialog>

<style>
  /* The minimum height keeps the search field in place while the list shrinks. */
  .bugs {
    min-height: calc(100dvh - 7rem);
    font-size: var(--t-14);
  }
</style>
