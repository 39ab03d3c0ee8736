<!-- Asks for a drill's decisions one by one. After a wrong answer, the run continues correctly. -->
<script lang="ts">
  import { type Snippet, tick, untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import { getPresentation } from "../lesson/lecture-context";
  import ServerKnowledge from "./ServerKnowledge.svelte";
  import { drillAddress } from "../outline/drills";
  import NextLinks from "../outline/NextLinks.svelte";
  import Choices from "./Choices.svelte";
  import type { Drill } from "./generate-drill";
  import Feedback from "./Feedback.svelte";
  import { choiceName, explanationOf } from "./wording";

  type Props = {
    drill: Drill;
    /** The decisions that have already been made. */
    given?: readonly string[] | undefined;
    onanswer?: ((index: number, choice: string) => void) | undefined;
    /** Called at the last decision of each attempt. */
    onfinish?: ((isCorrect: boolean) => void) | undefined;
    /** Replaces the buttons under the summary. */
    onward?: Snippet | undefined;
  };
  let { drill, given = [], onanswer, onfinish, onward }: Props = $props();

  const presentation = getPresentation();
  const start = presentation?.start;

  let answers = $state.raw(
    untrack(() => (start?.answers.map(String) ?? given).slice(0, drill.decisions.length)),
  );
  let index = $state(untrack(() => Math.min(answers.length, Number(start?.step ?? Infinity) || 0)));
  let heading: HTMLElement;

  const { decisions, me } = $derived(drill);
  const decision = $derived(decisions[index]);
  const choice = $derived(answers[index]);
  const results = $derived(answers.map((answer, at) => answer === decisions[at]?.answer));
  const all = $derived(decisions.length);

  $effect(() => {
    presentation?.report({
      outline: decisions.map((one, at) => ({
        step: String(at),
        answers: decisions.slice(0, at).map(({ answer }) => answer),
        title: t(`drill.ask.${one.kind}`, { from: `S${one.from}` }),
        explanation: `${choiceName(one.answer)}\n${explanationOf(one).replaceAll("`", "")}`,
      })),
      place: { step: String(index), answers },
    });
  });

  async function go(to: number): Promise<void> {
    index = to;
    answers = answers.slice(0, to);
    await tick();
    window.scrollTo(0, 0);
    heading.focus({ preventScroll: true });
  }

  function choose(one: string): void {
    answers = [...answers, one];
    onanswer?.(index, one);
    if (answers.length === all) onfinish?.(results.every(Boolean));
  }

  /** Reveals the decision or goes to the next, for a presenter remote. False after the last. */
  export function next(): boolean {
    if (decision && choice === undefined) answers = [...answers, decision.answer];
    else if (index + 1 < all) void go(index + 1);
    else return false;
    return true;
  }

  export function back(): boolean {
    if (answers.length === 0) return false;
    void go(answers.length - 1);
    return true;
  }
</script>

<div
  class="drill"
  {@attach markAncestor(".playlist-assignment", "drill")}
  data-drill={drill.name}
  data-answered={choice !== undefined || undefined}
>
  <header>
    <div tabindex="-1" bind:this={heading}>
      <h1>{decision ? t("drill.you", { server: `S${me}` }) : t(`drill.${drill.name}`)}</h1>
      <p>
        {decision
          ? t(`drill.ask.${decision.kind}`, { from: `S${decision.from}` })
          : t("drill.score", { right: results.filter(Boolean).length, all })}
      </p>
    </div>
    <ol
      class="plain-list drill-row"
      aria-label={t("drill.progress", { at: Math.min(index + 1, all), all })}
    >
      {#each decisions.keys() as at (at)}
        {const result = $derived(results[at])}
        <li data-result={result} aria-current={at === index ? "step" : undefined}>
          {#if result === undefined}
            {at + 1}
          {:else}
            <Icon name={result ? "check" : "close"} size={14} />
            <span class="visually-hidden">{t(result ? "drill.right" : "drill.incorrect")}</span>
          {/if}
        </li>
      {/each}
    </ol>
  </header>
  {#if decision}
    {#key decision}
      <ServerKnowledge {drill} {decision} answered={choice !== undefined} />
      <Choices {decision} {choice} onchoose={choose} />
      {#if choice !== undefined}
        <Feedback {decision} {choice} onnext={() => go(index + 1)} />
      {:else}
        <p class="drill-waiting muted">{t("drill.waiting")}</p>
      {/if}
    {/key}
  {:else}
    <div class="drill-card">
      <ol>
        {#each decisions as one, at (at)}
          <li>
            <b class={results[at] ? "text-ok" : "text-danger"}>
              {results[at]
                ? choiceName(one.answer)
                : t("drill.missed", {
                    answer: choiceName(one.answer),
                    choice: choiceName(answers[at] ?? ""),
                  })}
            </b>
            · <CodeText text={explanationOf(one)} />
          </li>
        {/each}
      </ol>
      <div class="drill-row">
        {#if onward}
          {@render onward()}
        {:else}
          <NextLinks id={drill.name} />
          <a class="button large" href={drillAddress(drill.name)}>
            <Icon name="dice" />{t("drill.another")}
          </a>
          <button class="button large" onclick={() => go(0)}>{t("drill.again")}</button>
          <a class="button large" href={drill.link}>{t("drill.watch")}</a>
        {/if}
      </div>
      {#if !onward}<p class="muted">{t("drill.seed", { seed: String(drill.seed) })}</p>{/if}
    </div>
  {/if}
</div>
