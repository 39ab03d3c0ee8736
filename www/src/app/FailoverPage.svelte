<!-- Real servers, when there are none: a recorded failover, beside the command that starts some. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import { Workspace } from "../lab/workbench/workspace.svelte";
  import Banner from "../real/live/Banner.svelte";
  import Instructions from "../real/live/Instructions.svelte";
  import { openFailover } from "../real/live/recording/open-failover";
  import { createRecordedLab } from "../real/live/recording/recorded-lab";
  import { RECORDED_OVERLAY } from "../real/live/stage/overlay";
  import StartCommand from "../real/live/StartCommand.svelte";
  import { viewport } from "../ui/breakpoints.svelte";
  import Dialog from "../ui/Dialog.svelte";
  import { pagesOf } from "../ui/navigation";
  import type { Settings } from "../ui/settings.svelte";
  import SiteHeader from "../ui/SiteHeader.svelte";
  import RecordingFrame from "./RecordingFrame.svelte";

  let { settings }: { settings: Settings } = $props();

  const lab = createRecordedLab();
  const workspace = new Workspace(untrack(() => settings));
  // The picture needs the room of the logs and the pseudo-code.
  workspace.viewWithoutBand = "servers";

  let status = $state<"opening" | "open" | "failed">("opening");
  let showsHelp = $state(false);

  async function play(signal: AbortSignal): Promise<void> {
    const start = await openFailover(lab, signal);
    if (signal.aborted) return;
    status = start === null ? "failed" : "open";
    if (start === null) return;
    lab.player.configure({ reducedMotion: settings.reduced });
    lab.player.playFrom(start);
  }

  onMount(() => {
    const lifetime = new AbortController();
    play(lifetime.signal).catch(() => (status = "failed"));
    return () => {
      lifetime.abort();
      lab.dispose();
    };
  });
</script>

{#snippet fileBanner()}
  <Banner tone="past" icon="clock" title={t("failover.title")} text={t("failover.text")}>
    {#if viewport.phone}
      <button class="button" onclick={() => (showsHelp = true)}>
        {t("failover.own")} <code>zablab up</code>
      </button>
    {/if}
  </Banner>
{/snippet}

{#if status === "open"}
  <RecordingFrame
    {lab}
    {settings}
    {workspace}
    visible
    overlay={RECORDED_OVERLAY}
    title={t("failover.name")}
    {fileBanner}
  >
    {#snippet side()}
      {#if !viewport.phone && !workspace.presenting}
        <section class="help flex-column" aria-labelledby="own-servers">
          <h2 id="own-servers">{t("failover.own")}</h2>
          <StartCommand />
          <h2>{t("failover.more")}</h2>
          <p class="flex-column">
            {#each pagesOf("real").slice(1) as [page, href] (page)}
              <a {href}>
                {t(`nav.${page}`)}
              </a>
            {/each}
          </p>
        </section>
      {/if}
    {/snippet}
  </RecordingFrame>
  {#if showsHelp}
    <Dialog title={t("failover.own")} onclose={() => (showsHelp = false)}>
      <div class="steps flex-column"><StartCommand /></div>
    </Dialog>
  {/if}
{:else if status === "failed"}
  <Instructions {settings} reason="absent" />
{:else}
  <SiteHeader {settings} page="live" />
  <main><p class="opening muted" role="status">{t("drop.opening")}</p></main>
{/if}

<style>
  .help {
    flex: none;
    gap: 0.75rem;
    width: clamp(15rem, 25vw, 21rem);
    padding: 0.875rem 1rem;
    border-right: 1px solid var(--hair);
    background: var(--surface);
    font-size: var(--t-14);
    overflow-y: auto;
  }

  h2 {
    font-size: var(--t-18);
    font-weight: 750;
  }

  .help p {
    flex: none;
    align-items: start;
    gap: 0.5rem;
  }

  .steps {
    gap: 0.75rem;
  }

  .opening {
    padding: 20vh 1rem;
    text-align: center;
  }
</style>
