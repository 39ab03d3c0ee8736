<!-- The text beside a scenario, with the index entry that led to it, if any. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { currentLanguage, t } from "../i18n/t.svelte";
  import { openTarget } from "../inspector/targets";
  import type { Arrangement } from "../lesson/layout";
  import RichText from "../lesson/RichText.svelte";
  import type { LabApi } from "../model/api";
  import Icon from "../ui/Icon.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import type { Show } from "../ui/views";
  import { describeEntry, type Entry } from "./entries";
  import LessonLink from "./LessonLink.svelte";
  import "./reference.css";
  import { type Scenario, viewOf } from "./scenarios";
  import type { Article } from "./texts";

  type Props = {
    lab: LabApi;
    open: { scenario: Scenario; text: Article; entry: Entry | undefined; quiet: boolean };
    onclose: () => void;
    onarrange?: (arrangement: Arrangement) => void;
    onshow?: Show;
  };
  let { lab, open, onclose, onarrange, onshow }: Props = $props();

  const { scenario, entry } = $derived(open);
  const { title, paragraphs } = $derived(open.text[currentLanguage()]);

  $effect(() => {
    const { scenario, entry } = open;
    untrack(() => {
      if (!entry) return onarrange?.({ view: viewOf(scenario.id), tab: null });
      const isZnode = lab.selection?.kind === "znode";
      const tab = isZnode ? "details" : openTarget(lab, entry.tab);
      onarrange?.({ view: isZnode ? "data" : "servers", tab });
      onshow?.(tab);
    });
  });

  $effect(() => {
    if (!open.quiet) return undefined;
    return untrack(() => {
      const previous = lab.showHeartbeats;
      lab.showHeartbeats = true;
      return () => {
        lab.showHeartbeats = previous;
      };
    });
  });
</script>

<section class="scenario" aria-label={title}>
  <button
    class="button quiet icon close"
    aria-label={t("scenario.close")}
    title={t("scenario.close")}
    onclick={onclose}
  >
    <Icon name="close" size={16} />
  </button>
  {#if entry}
    {@const { name, definition } = describeEntry(entry)}
    <div class="entry">
      <h2>{name}</h2>
      <p>{definition}</p>
    </div>
  {/if}
  <h2>{title}</h2>
  <p><RichText text={paragraphs.join(" ")} /></p>
  <p class="ref-links">
    <span class="muted">{scenario.id}</span>
    <LessonLink id={scenario.lesson} />
    {#if entry}<a href="#/learn/index">{t("ref.index")}</a>{:else}<a href="#/learn/scenarios">
        {t("scenario.all")}
      </a>{/if}
  </p>
  <Lazy load={() => import("./RelatedScenarios.svelte")}>
    {#snippet children({ default: RelatedScenarios })}<RelatedScenarios
        lesson={scenario.lesson}
        except={scenario.id}
      />{/snippet}
  </Lazy>
</section>

<style>
  section {
    position: relative;
    display: grid;
    gap: 0.75rem;
  }
  h2 {
    padding-inline-end: 1.75rem;
    font-size: var(--t-20);
    font-weight: 750;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .close {
    position: absolute;
    inset: -0.4375rem -0.625rem auto auto;
    padding: 0;
  }
  .entry {
    padding-bottom: 0.75rem;
    border-bottom: 1px solid var(--hair);
  }

  @media (width < 45em) {
    section {
      gap: 0.375rem;
      font-size: var(--t-14);
    }
    h2 {
      font-size: var(--t-16);
    }
  }
</style>
