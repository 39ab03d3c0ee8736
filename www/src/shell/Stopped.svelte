<!-- In place of the stage when the core has failed in the middle of a run: the run is not lost with it. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("runs");
</script>

<script lang="ts">
  import { untrack } from "svelte";

  import type { LabApi } from "../model/api";
  import { rescue } from "../model/spare";
  import { fileOf } from "./first/opened";
  import { keep } from "./kept";
  import { save } from "./share";

  let { lab }: { lab: LabApi } = $props();

  const rescued = untrack(() => rescue(lab.journal ?? [], lab.cursor));
  const again = (link: string): void => {
    keep(link);
    window.history.replaceState(null, "", link);
    window.location.reload();
  };
</script>

<div class="stopped" role="alert">
  <h2>{t("stopped.title")}</h2>
  <p><code lang="en">{lab.failure}</code></p>
  {#await rescued}
    <p class="muted">{t("stopped.working")}</p>
  {:then link}
    <p class="muted">{t("stopped.what")}</p>
    <div>
      <button class="button primary" data-save="zlab" onclick={() => save("run.zlab", fileOf(link))}>{t("stopped.save")}</button>
      <button class="button" onclick={() => again(link)}>{t("stopped.again")}</button>
    </div>
  {:catch error}
    <p class="muted">{t("stopped.lost", { message: error instanceof Error ? error.message : String(error) })}</p>
  {/await}
</div>

<style>
  .stopped { display: grid; place-content: safe center; gap: 10px; height: 100%; padding: 16px; overflow: auto; text-align: center; }
  p { max-width: 34rem; overflow-wrap: anywhere; }
  .stopped div { display: flex; flex-wrap: wrap; justify-content: center; gap: 10px; }
</style>
