<!-- Beside a scenario: what to watch, and the entry of the index that one came for. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { currentLanguage, t } from "../i18n/t.svelte";
  import Words from "../lesson/Words.svelte";
  import type { LabApi } from "../model/api";
  import Icon from "../shell/Icon.svelte";
  import type { Tab } from "../shell/tabs";
  import { wordsOfEntry } from "./entries";
  import LessonLink from "./LessonLink.svelte";
  import MoreToWatch from "./MoreToWatch.svelte";
  import type { OpenScenario } from "./open";
  import "./reference.css";

  let { lab, open, onshow, onclose }: { lab: LabApi; open: OpenScenario; onshow?: (tab: Tab) => void; onclose: () => void } = $props();

  const { scenario, entry } = $derived(open);
  const { title, paragraphs } = $derived(open.text[currentLanguage()]);
  $effect(() => {
    const tab = entry?.tab;
    if (tab) untrack(() => onshow?.(tab));
  });
  $effect(() => {
    if (!open.quiet) return undefined;
    return untrack(() => {
      const before = lab.showHeartbeats;
      lab.showHeartbeats = true;
      return () => { lab.showHeartbeats = before; };
    });
  });
</script>

<section class="scenario" aria-label={title}>
  <button class="button quiet close" aria-label={t("scenario.close")} title={t("scenario.close")} onclick={onclose}>
    <Icon name="close" size={16} />
  </button>
  {#if entry}
    {@const { name, means } = wordsOfEntry(entry)}
    <div class="sought">
      <h2>{name}</h2>
      <p>{means}</p>
      {#if entry.path}<p class="muted">{t("scenario.znode", { path: entry.path })}</p>{/if}
    </div>
  {/if}
  <h2>{title}</h2>
  <p><Words text={paragraphs.join(" ")} /></p>
  <button class="button primary" onclick={() => lab.toggle()}>{t(lab.playing ? "scenario.pause" : "scenario.play")}</button>
  <p class="ref-links">
    <span class="muted">{scenario.id}</span>
    <LessonLink id={scenario.lesson} />
    {#if entry}<a href="#/learn/index">{t("ref.index")}</a>{:else}<a href="#/learn/scenarios">{t("scenario.all")}</a>{/if}
  </p>
  <MoreToWatch lesson={scenario.lesson} but={scenario.id} />
</section>

<style>
  section { position: relative; display: grid; gap: 12px; }
  h2 { padding-inline-end: 28px; font-size: var(--t-20); font-weight: 750; line-height: 1.3; overflow-wrap: anywhere; }
  .close { position: absolute; inset: -7px -10px auto auto; padding: 0; }
  .primary { justify-self: start; min-width: 6rem; }
  .sought { padding-bottom: 12px; border-bottom: 1px solid var(--hair); }

  @media (width < 45em) {
    section { gap: 6px; font-size: var(--t-14); }
    h2 { font-size: var(--t-16); }
    /* The same button is right below. */
    section .primary { display: none; }
  }
</style>
