<!-- Opens free play with the size, the observers, the leader and the timeouts of a watched ensemble. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import { spareCore } from "../../../engine/model/reruns/spare-simulator";
  import { SERVERS_MAX } from "../../../engine/model/setups/presets";
  import { linkQuery } from "../../../engine/model/storage/share-link-query";
  import { t } from "../../../i18n/t.svelte";
  import { messageOf } from "../live-api";
  import { seatsOf, simulationScript } from "./simulation";
  import type { Watched } from "./watched-types";

  let { watched, onerror }: { watched: Watched; onerror: (message: string) => void } = $props();

  let isOpening = $state(false);
  let isShown = true;
  onDestroy(() => (isShown = false));

  async function open(): Promise<void> {
    if (isOpening) return;
    if (seatsOf(watched).length > SERVERS_MAX)
      return onerror(t("watch.simulate.tooLarge", { count: SERVERS_MAX }));

    isOpening = true;
    const core = spareCore();
    const title = t(watched.timeouts ? "watch.simulate.title" : "watch.simulate.titleDefaults");
    try {
      const { view } = await core.ask({ do: "open", played: simulationScript(watched) });
      await core.ask({ do: "seek", branch: view.branch, position: view.length });
      const { data } = await core.ask({ do: "export", as: "zlab" });
      if (isShown) window.location.hash = data + linkQuery(title, { view: "servers", detail: "" });
    } catch (error) {
      onerror(t("watch.simulate.failed", { message: messageOf(error) }));
    } finally {
      core.close();
      isOpening = false;
    }
  }
</script>

<button class="button" aria-disabled={isOpening} onclick={open}>{t("watch.simulate")}</button>
