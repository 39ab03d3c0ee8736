<!-- Explains how to open the live page, when it cannot show any servers. -->
<script lang="ts">
  import "./notice-page.css";

  import { t } from "../../i18n/t.svelte";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import { liveCommand } from "./command";
  import StartCommand from "./StartCommand.svelte";

  type Props = {
    settings: Settings;
    reason: "connecting" | "noToken" | "absent" | "refused" | "lost";
  };
  let { settings, reason }: Props = $props();

  $effect(() => {
    document.title = `${t("nav.live")} · Zablab`;
  });
</script>

<SiteHeader {settings} page="live" />

<main class="notice-page" data-reason={reason}>
  <h1>{t("nav.live")}</h1>
  <p class="reason" role="status">
    <CodeText text={t(`live.help.${reason}`, { command: liveCommand() })} />
  </p>
  {#if reason !== "connecting"}
    <StartCommand host={reason === "absent" ? undefined : window.location.host} />
    <p class="muted">{t("live.help.token")}</p>
  {/if}
</main>

<style>
  .reason {
    font-size: var(--t-18);
    font-weight: 600;
  }
</style>
