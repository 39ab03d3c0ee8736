<!-- The banner at the present: the servers are real, or the connection to them is lost. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Banner from "./Banner.svelte";
  import { liveCommand } from "./command";
  import type { LiveEnsemble } from "./live-ensemble.svelte";
  import WatchBanner from "./watch/WatchBanner.svelte";

  /** `compact` selects the short text. */
  let { live, compact }: { live: LiveEnsemble; compact: boolean } = $props();

  const { connection, watched } = $derived(live);
  const host = window.location.hostname;
</script>

{#if connection === "open" && watched}
  <WatchBanner {watched} {compact} onerror={(message) => live.lab.refuse(message)} />
{:else if connection === "open" || connection === "connecting"}
  <Banner
    tone="real"
    title={t("header.real")}
    text={t(compact || viewport.phone ? "live.banner.real.short" : "live.banner.real.text", {
      host,
    })}
  />
{:else}
  <Banner
    tone="warning"
    icon="warning"
    title={t(`live.banner.${connection}`)}
    text={t(`live.banner.${connection}.text`, { command: liveCommand() })}
  />
{/if}
