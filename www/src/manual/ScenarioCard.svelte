<!-- The text beside a scenario, with the index entry that led to it, if any. -->
<script module lang="ts">
  export type ScenarioState = {
    scenario: Scenario;
    text: Article;
    entry: Entry | undefined;
    /** The steps that a classic example leads through, in order. Empty for other scenarios. */
    moments: KeyMoment[];
    /** True if the entry is a packet that is shown only when heartbeats are. */
    quiet: boolean;
    /** True if replication steps are shown only when heartbeats are. */
    skipsReplication: boolean;
    /** The position at which the scenario opened. */
    start: number;
  };
</script>

<script lang="ts">
  import { untrack } from "svelte";

  import BugLabel from "../lab/bugs/BugLabel.svelte";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { openTarget } from "../lab/inspector/targets";
  import type { Arrangement } from "../course/lesson/layout";
  import type { LabWith } from "../engine/model/api";
  import Icon from "../ui/Icon.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import type { Show } from "../ui/views";
  import { describeEntry, type Entry } from "./index-entries";
  import KeyMoments, { type KeyMoment } from "./KeyMoments.svelte";
  import LessonLink from "./LessonLink.svelte";
  import Prose from "./Prose.svelte";
  import "./reference.css";
  import { type Scenario, viewOf } from "./scenarios";
  import type { Article } from "./texts";

  type Props = {
    lab: LabWith<"player" | "edits" | "select">;
    open: ScenarioState;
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
      if (!entry) return onarrange?.({ view: viewOf(scenario), tab: null });
      const isZnode = lab.selection?.kind === "znode";
      const tab = isZnode ? "details" : openTarget(lab, entry.tab);
      onarrange?.({ view: isZnode ? "data" : "servers", tab });
      onshow?.(tab);
    });
  });

  $effect(() => {
    const { quiet, skipsReplication } = open;
    if (!quiet && !skipsReplication) return undefined;
    return untrack(() => {
      const previous = lab.showHeartbeats;
      lab.player.configure({ heartbeats: quiet });
      return () => {
        lab.player.configure({ heartbeats: previous });
      };
    });
  });

  const isAtResult = $derived(lab.cursor.branch === 0 && lab.cursor.position >= lab.preparedSteps);

  /** Goes to a step of the script, even if the user has since started another branch. */
  async function seek(position: number): Promise<void> {
    lab.player.pause();
    if (lab.cursor.branch !== 0) await lab.edits.switchBranch(0);
    if (await lab.player.reach(position)) lab.player.seekPosition(position);
  }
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
  {#if scenario.bug}<BugLabel bug={scenario.bug} linked />{/if}
  {#if open.moments.length > 0}
    <KeyMoments {lab} moments={open.moments} {seek} />
  {:else}
    <Prose {paragraphs} />
  {/if}
  <div class="controls flex-row">
    {#if open.moments.length === 0}
      <button class="button" onclick={() => seek(isAtResult ? open.start : lab.preparedSteps)}>
        <Icon name={isAtResult ? "restart" : "end"} size={16} />{t(
          isAtResult ? "scenario.restart" : "scenario.result",
        )}
      </button>
    {/if}
    {#if open.skipsReplication}
      <label class="checkbox">
        <input
          type="checkbox"
          checked={lab.showHeartbeats}
          onchange={({ currentTarget }) =>
            lab.player.configure({ heartbeats: currentTarget.checked })}
        />
        {t("scenario.traffic")}
      </label>
    {/if}
    <p class="ref-links">
      <LessonLink id={scenario.lesson} />
      {#if entry}<a href="#/learn/index">{t("ref.index")}</a>{:else}<a
          href="#/learn/scenarios/{scenario.id}"
        >
          {t("scenario.all")}
        </a>{/if}
    </p>
  </div>
  <LazyComponent
    load={() => import("./RelatedScenarios.svelte")}
    lesson={scenario.lesson}
    {scenario}
  />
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
    overflow-wrap: anywhere;
  }
  .close {
    position: absolute;
    inset: -0.4375rem -0.625rem auto auto;
  }
  .controls {
    gap: 0.375rem 0.875rem;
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
