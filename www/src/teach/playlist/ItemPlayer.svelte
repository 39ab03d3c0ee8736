<!-- Plays one item of a playlist. It fills a flex column. Create a new one for each item. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { isLesson } from "../../course/lesson/catalogue";
  import type { LessonContent } from "../../course/lesson/steps";
  import type { LabWith } from "../../engine/model/api";
  import Problem from "../../course/problem/Problem.svelte";
  import type { Asking, Remote } from "../../course/problem/props";
  import { isTopic } from "../../course/problem/topics";
  import { sweepIn } from "../../lab/what-if/sweep-query";
  import Lazy from "../../ui/Lazy.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import { currentId } from "../../ui/old-ids";
  import type { Settings } from "../../ui/settings.svelte";
  import Slide from "../slides/Slide.svelte";
  import { isStory, stepsOf } from "./items";
  import { isRunLink, type Item } from "./playlist-format";
  import { withWording } from "./step-wording";
  import ToyPlayer from "./ToyPlayer.svelte";

  type Props = Pick<Asking, "onchoose" | "onskip" | "withheld" | "onward"> & {
    settings: Settings;
    item: Item;
    /** Replaces the seed of a generated problem. */
    seed?: number | undefined;
    atEnd?: boolean;
    given?: readonly string[];
    /** Leaves a story from its last screen. */
    onnext?: (() => void) | undefined;
    /** Called if a run turns out to be a story. */
    onstory?: () => void;
  };
  let {
    settings,
    item,
    seed,
    atEnd = false,
    given = [],
    onnext,
    onstory,
    ...asking
  }: Props = $props();

  let lazy = $state<{ isLoading(): boolean }>();
  let player = $state<Remote & { currentLab(): LabWith<"player" | "queries"> | undefined }>();

  /** Only the simulator can determine whether a run is a story. */
  let isOwnStory = $state(false);

  const id = $derived("id" in item ? currentId(item.id) : "");
  const sweep = $derived(item.is === "run" && isRunLink(item.source) ? sweepIn(item.source) : null);

  function select(content: LessonContent): LessonContent & { at: number } {
    const range = item.is === "lesson" ? item : undefined;
    const chosen = stepsOf(content.steps, range ?? {});
    const steps = chosen.length > 0 ? chosen : content.steps;
    const texts = withWording(content.texts, range?.steps ?? []);
    return { ...content, steps, texts, at: atEnd ? steps.length - 1 : 0 };
  }

  function playAsStory(): void {
    isOwnStory = true;
    onstory?.();
  }

  /** Links to the glossary and to other lessons must not replace the playlist. */
  function onclickcapture({ target }: MouseEvent): void {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link) link.target = "_blank";
  }

  export const next: Remote["next"] = () => player?.next() ?? lazy?.isLoading() ?? false;
  export const back: Remote["back"] = () => player?.back() ?? lazy?.isLoading() ?? false;
  export const currentLab = (): LabWith<"player" | "queries"> | undefined => player?.currentLab();
</script>

<!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events (the links are the controls) -->
<div class="playlist-item" data-item={item.is} tabindex="-1" {onclickcapture}>
  {#if item.is === "slide" || item.is === "question"}
    <Slide slide={item} />
  {:else if item.is === "toy"}
    <ToyPlayer reduced={settings.reduced} />
  {:else if (item.is === "scenario" && isStory(item)) || (item.is === "run" && isOwnStory)}
    {const story = $derived(item)}
    <Lazy bind:this={lazy} load={() => import("./StoryItem.svelte")}>
      {#snippet children({ default: StoryItem })}
        <StoryItem bind:this={player} {settings} item={story} {atEnd} {onnext} />
      {/snippet}
    </Lazy>
  {:else if item.is === "run" && sweep}
    <LazyComponent
      load={() => import("./SweepItem.svelte")}
      {settings}
      link={item.source}
      topic={sweep}
    />
  {:else if item.is === "run" || item.is === "scenario"}
    {const run = $derived(item)}
    <Lazy bind:this={lazy} load={() => import("./RunPlayer.svelte")}>
      {#snippet children({ default: RunPlayer })}
        <RunPlayer
          bind:this={player}
          {settings}
          item={run}
          {atEnd}
          given={given[0]}
          onchoose={asking.onchoose}
          onstory={playAsStory}
        />
      {/snippet}
    </Lazy>
  {:else if item.is === "problem" && isTopic(id)}
    <Problem
      bind:this={player}
      {settings}
      topic={id}
      seed={seed ?? item.seed}
      {given}
      {...asking}
    />
  {:else if item.is === "lesson" && isLesson(id)}
    {const lesson = $derived(id)}
    <Lazy bind:this={lazy} load={() => import("../../course/problem/LessonPlayer.svelte")}>
      {#snippet children({ default: LessonPlayer })}
        <LessonPlayer bind:this={player} {settings} id={lesson} {select} {...asking} />
      {/snippet}
    </Lazy>
  {:else}
    <p class="playlist-slide" role="alert">{t("playlist.unknownItem")}</p>
  {/if}
</div>
