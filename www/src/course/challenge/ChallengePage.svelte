<!-- The page of a challenge. It has its own simulator, so the lab keeps its run. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";

  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { readingTime } from "../../i18n/caption";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import Icon from "../../ui/Icon.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { type ChallengeEntry, CHALLENGES } from "../outline/challenges";
  import ItemHeader from "../outline/ItemHeader.svelte";
  import { Challenge } from "./challenge.svelte";
  import ChallengeView from "./ChallengeView.svelte";
  import { loadChallenge } from "./load-challenge";
  import { openInLab, ownLab } from "./page-lab.svelte";
  import { recordSolved } from "../outline/solved-challenges";
  import { keepChallenge, savedChallenge } from "./saved-attempt.svelte";

  let { settings, id }: { settings: Settings; id: string } = $props();

  const lab = new Lab(startWorker(), { readingTime });

  const entry = $derived(CHALLENGES.find((one) => one.id === id));

  let open = $state.raw<{ entry: ChallengeEntry; challenge: Challenge } | null>(null);
  let isRestored = $state(false);
  let hasFailed = $state(false);
  let visits = 0;

  async function load(entry: ChallengeEntry | undefined): Promise<void> {
    const visit = ++visits;
    open?.challenge.close();
    open = null;
    isRestored = false;
    hasFailed = false;
    if (!entry) return;
    const content = await loadChallenge(entry.id).catch(console.warn);
    if (visit !== visits) return;
    hasFailed = !content;
    if (!content) return;
    open = { entry, challenge: new Challenge(lab, content, () => recordSolved(entry.id)) };
    const saved = savedChallenge(entry.id);
    await (saved ? open.challenge.restore(saved) : open.challenge.start());
    if (visit === visits) isRestored = true;
  }

  $effect(() => {
    void entry;
    untrack(() => void load(entry));
  });

  $effect(() => {
    document.title = `${entry?.title[currentLanguage()] ?? t("challenge.all")} · Zablab`;
  });

  onDestroy(() => void load(undefined));
  ownLab(lab, () => settings.reduced);
  keepChallenge(() => (isRestored && open ? { id: open.entry.id, ...open } : null));
</script>

<div class={["page", { fixed: entry }]}>
  {#if entry}
    <ItemHeader {settings} {id} address={entry.address}>
      {#if open}
        <button class="button quiet" onclick={() => openInLab(lab, entry.title[currentLanguage()])}>
          <Icon name="search" size={16} />{t("story.lookCloser")}
        </button>
      {/if}
    </ItemHeader>
  {:else}
    <SiteHeader {settings} page="map" />
  {/if}
  <main class={{ message: !open }}>
    {#if open}
      {#key open}<ChallengeView {lab} entry={open.entry} challenge={open.challenge} />{/key}
    {:else if hasFailed}
      <LoadError retry={() => load(entry)} />
    {:else if !entry}
      <p role="alert">{t("challenge.unknown", { id })}</p>
      <a href="#/challenge">{t("challenge.all")}</a>
    {/if}
  </main>
</div>

<style>
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  /* In a very low window, the page scrolls. */
  .fixed {
    height: max(100dvh, 26rem);
  }

  .message {
    justify-self: center;
    width: min(100%, 76rem);
    padding: 1rem clamp(0.875rem, 3vw, 2rem) 3rem;
  }

  [role="alert"] {
    margin-bottom: 1rem;
    color: var(--danger);
    font-weight: 650;
    overflow-wrap: anywhere;
  }

  @media (width < 45em) {
    .fixed {
      height: max(100dvh, 44rem);
    }
  }
</style>
