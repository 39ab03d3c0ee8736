<!-- Replaces the stage when the simulator cannot start or has crashed. A crashed run is recovered. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabView } from "../engine/model/api";
  import { rescue } from "../engine/model/reruns/spare-simulator";
  import { storeRun } from "../engine/model/storage/stored-runs";
  import { linkToFile } from "../engine/model/storage/run-file";
  import { download } from "./download";

  let { lab }: { lab: LabView } = $props();

  const recovery = untrack(() => lab.journal && rescue(lab.journal, lab.cursor));

  function restart(link: string): void {
    storeRun({ link });
    window.history.replaceState(null, "", link);
    window.location.reload();
  }
</script>

<div class="failure" role="alert">
  <h2>{t(recovery ? "stopped.title" : "load.failed")}</h2>
  <p><code lang="en">{lab.failure}</code></p>
  {#if recovery}
    {#await recovery}
      <p class="muted">{t("stopped.working")}</p>
    {:then link}
      <p class="muted">{t("stopped.what")}</p>
      <div>
        <button class="button" onclick={() => download("run.zlab", linkToFile(link))}>
          {t("stopped.save")}
        </button>
        <button class="button" onclick={() => restart(link)}>{t("stopped.again")}</button>
      </div>
    {:catch error}
      <p class="muted">
        {t("stopped.lost", { message: error instanceof Error ? error.message : String(error) })}
      </p>
    {/await}
  {:else}
    <p class="muted">{t("load.try")}</p>
    <div>
      <button class="button" onclick={() => window.location.reload()}>{t("lazy.retry")}</button>
    </div>
  {/if}
</div>

<style>
  .failure {
    display: grid;
    place-content: center;
    gap: 0.75rem;
    max-width: 40rem;
    height: 100%;
    margin-inline: auto;
    padding: 1.5rem;
    text-align: center;
    overflow: auto;
    overflow-wrap: anywhere;
  }

  .failure div {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.5rem;
  }
</style>
