<!-- Asks for a server's decisions in unrelated situations. It shows no verdict while `withholds`. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from "svelte";

  import ServerKnowledge from "../../course/drills/ServerKnowledge.svelte";
  import Choices from "../../course/drills/Choices.svelte";
  import { type Drill, generateDrill } from "../../course/drills/generate-drill";
  import styles from "../../course/drills/drills.css?url";
  import Feedback from "../../course/drills/Feedback.svelte";
  import { choiceName } from "../../course/drills/wording";
  import type { DrillName } from "../../course/outline/drills";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { t } from "../../i18n/t.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import Styled from "../../ui/Styled.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import type { Situation } from "../playlist/drill-questions";

  type Props = {
    name: DrillName;
    situations: readonly Situation[];
    choices: readonly (string | null)[];
    withholds: boolean;
    onchoose: (index: number, choice: string) => void;
    ondone: () => void;
  };
  let { name, situations, choices, withholds, onchoose, ondone }: Props = $props();

  const client = spareCore();
  onDestroy(() => client.close());

  const firstOpen = (): number =>
    Math.max(
      0,
      situations.findIndex((_, index) => !choices[index]),
    );
  let at = $state(untrack(firstOpen));
  let heading = $state<HTMLElement>();
  let onward = $state<HTMLElement>();

  const choice = $derived(choices[at] ?? undefined);
  const isJudged = $derived(choice !== undefined && !withholds);

  async function generateAll(drill: DrillName): Promise<Drill[]> {
    const drills = [];
    for (const { seed } of situations) drills.push(await generateDrill(client, drill, seed));
    return drills;
  }

  function choose(one: string): void {
    onchoose(at, one);
    void tick().then(() => onward?.focus());
  }

  function next(): void {
    if (at + 1 === situations.length) return ondone();
    at += 1;
    heading?.focus();
  }

  function back(): void {
    at -= 1;
    heading?.focus();
  }
</script>

<Styled href={styles}>
  {#await untrack(() => generateAll(name))}
    <p class="muted" role="status">{t("drill.loading")}</p>
  {:then drills}
    {const drill = $derived(drills[at])}
    {const decision = $derived(drill?.decisions[situations[at]?.index ?? 0])}
    {#if drill && decision}
      <div
        class="drill"
        {@attach markAncestor(".playlist-assignment", "drill")}
        data-drill={name}
        data-answered={isJudged || undefined}
      >
        <header>
          <div tabindex="-1" bind:this={heading}>
            <h2>{t("drill.you", { server: `S${drill.me}` })}</h2>
            <p>{t(`drill.ask.${decision.kind}`, { from: `S${decision.from}` })}</p>
          </div>
          <p class="drill-row muted">
            {#if withholds && at > 0}
              <button class="button" onclick={back}>{t("lesson.back")}</button>
            {/if}
            {t("assignment.situation", { at: at + 1, all: situations.length })}
          </p>
        </header>
        {#key decision}
          <ServerKnowledge {drill} {decision} answered={isJudged} />
          <Choices {decision} {choice} {withholds} onchoose={choose} />
          {#if choice === undefined}
            <p class="drill-waiting muted">
              {t(withholds ? "assignment.changeable" : "assignment.unanswered")}
            </p>
          {:else if withholds}
            <p class="drill-row" style:place-self="center">
              {t("assignment.given", { given: choiceName(choice) })}
              <button class="button large primary" data-next bind:this={onward} onclick={next}>
                {t("drill.next")}
              </button>
            </p>
          {:else}
            <Feedback {decision} {choice} onnext={next} />
          {/if}
        {/key}
      </div>
    {/if}
  {:catch}
    <LoadError />
  {/await}
</Styled>
