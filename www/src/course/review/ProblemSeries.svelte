<!-- One problem after another, from the topics of a scope. Those of the hour end after a round. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import { pickSeed } from "../lesson/problem-seeds";
  import {
    numberInRound,
    PROBLEMS_ID,
    recordHourProblem,
    ROUND_LENGTH,
  } from "../outline/hour-problems";
  import NextLinks from "../outline/NextLinks.svelte";
  import { finishReview } from "../outline/short-routes";
  import { isDrill, loadTemplate, topicTitle } from "../problem/topics";
  import Icon from "../../ui/Icon.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { practiceAddress, type PracticeRoute } from "./route";
  import { nextTopic } from "./choose-next-topic";
  import ScoredProblem from "./ScoredProblem.svelte";

  let { settings, route }: { settings: Settings; route: PracticeRoute } = $props();

  const { problem } = $derived(route);
  const number = $derived(route.scope === "hour" && problem ? numberInRound(problem) : null);

  function onscored(): void {
    if (number === null || !problem) return;
    if (number === ROUND_LENGTH) finishReview();
    recordHourProblem(problem);
  }

  let area = $state<HTMLElement>();
  let hasFailed = $state(false);
  /** The route from which the next problem is being chosen. */
  let leaving: PracticeRoute | null = null;
  onDestroy(() => (leaving = null));

  async function advance(): Promise<void> {
    const from = route;
    if (leaving === from) return;
    leaving = from;

    const topic = nextTopic(from.scope);
    if (!topic) return window.location.replace("#/learn/review");
    try {
      const seed = await pickSeed(await loadTemplate(topic));
      if (leaving !== from || route !== from) return;
      const address = practiceAddress(from.scope, { topic, seed });
      // Back leads to the previous problem, and from the first one to the overview.
      if (from.problem) window.location.hash = address;
      else window.location.replace(address);
    } catch (error) {
      console.warn(error);
      leaving = null;
      hasFailed = true;
    }
  }

  $effect(() => {
    hasFailed = false;
    if (!problem) return untrack(() => void advance());
    window.scrollTo(0, 0);
    area?.focus({ preventScroll: true });
  });
</script>

{#snippet onward()}
  {#if number === ROUND_LENGTH}
    <NextLinks id={PROBLEMS_ID} />
  {:else}
    <button class="button large primary" data-onward onclick={advance}>
      {t("practice.next")}<Icon name="forward" size={16} />
    </button>
  {/if}
{/snippet}

<div class={["practice-session", { "practice-fixed": problem && !isDrill(problem.topic) }]}>
  {#if problem}
    {const { topic, seed } = $derived(problem)}
    <div class="practice-bar">
      {#if isDrill(topic)}
        <p>{topicTitle(topic)}</p>
      {:else}
        <h1><a href="#/lesson/{topic}">{topicTitle(topic)}</a></h1>
      {/if}
      {#if number !== null}
        <span class="muted">
          {t("practice.number", { number, all: ROUND_LENGTH })}
        </span>
      {/if}
      <button class="button quiet" onclick={advance}>{t("practice.skip")}</button>
    </div>
    <div class="practice-problem" tabindex="-1" bind:this={area}>
      <ScoredProblem {settings} {topic} {seed} {onscored} {onward} />
    </div>
  {:else if !hasFailed}
    <p class="muted" role="status">{t("practice.loading")}</p>
  {/if}
  {#if hasFailed}<LoadError retry={advance} />{/if}
</div>
