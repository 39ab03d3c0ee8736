<!-- The course map: where to continue, what to review, the short routes, and the chapters of a path. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import { CHAPTERS } from "../lesson/catalogue";
  import { aboutPath, isPath, PATHS } from "../lesson/course-paths";
  import { lastLesson } from "../lesson/saved-progress";
  import {
    describe,
    doneItems,
    type Item,
    ITEMS,
    itemsOf,
    pathOf,
    resumeItem,
  } from "../outline/course-order";
  import { followRoute, ROUTE_NAMES } from "../outline/short-routes";
  import { topicTitle } from "../problem/topics";
  import { standings } from "../review/choose-next-topic";
  import { seenStories } from "../stories/seen-stories";
  import { TOUR } from "../stories/stories";
  import { storyCardOf } from "../stories/story-cards";
  import TourBanner from "../stories/TourBanner.svelte";
  import ChapterCard from "./ChapterCard.svelte";
  import ContinueCard from "./ContinueCard.svelte";
  import RouteLink from "./RouteLink.svelte";

  /** Without a `tab`, the map shows the path that the user is on. */
  let { tab }: { tab: string | undefined } = $props();

  const TABS = [...PATHS, "challenges"] as const;

  const next = $derived(resumeItem());
  const shown = $derived(TABS.find((name) => name === tab) ?? pathOf(next?.id));
  const items = $derived(
    isPath(shown) ? itemsOf(shown) : ITEMS.filter(({ kind }) => kind !== "lesson"),
  );
  /** A path counts only its lessons, because the drills and challenges are optional. */
  const counted = $derived(isPath(shown) ? items.filter(({ kind }) => kind === "lesson") : items);
  const done = $derived(doneItems().filter((item) => counted.includes(item)).length);
  const weak = $derived(standings().filter(({ level }) => level === "weak"));
  /** For a newcomer, the path on Zab begins with the tour. */
  const tour = $derived(
    shown === "zab" && !lastLesson() && !seenStories().includes(TOUR)
      ? storyCardOf(TOUR)
      : undefined,
  );

  onMount(() => followRoute(null));

  const placeOf = ({ chapter, kind }: Item): string =>
    `${t(`chapter.${chapter.name}`)} · ${t(`kind.${kind}`)}`;
</script>

<div class="map grid-column">
  <h1 class="visually-hidden">{t("nav.map")}</h1>
  <div class="row">
    <div class="segment" role="group" aria-label={t("course.paths")}>
      {#each TABS as name (name)}
        <button
          aria-pressed={name === shown}
          onclick={() => window.location.replace(`#/learn/map/${name}`)}
        >
          {t(`path.${name}`)}
        </button>
      {/each}
    </div>
    <p class="muted">
      {t(isPath(shown) ? "course.lessonsDone" : "course.done", { done, all: counted.length })} ·
      <a href="#/learn/review">{t("nav.review")}</a>
      {#if isPath(shown)}· <a href="#/learn/recap/{shown}">{t("next.summary")}</a>{/if}
    </p>
  </div>
  <p class="muted">{isPath(shown) ? aboutPath(shown) : t("path.challenges.about")}</p>
  {#if tour}
    <TourBanner card={tour} startsCourse />
  {:else}
    <div class="row cards">
      {#if next}
        <ContinueCard
          href={describe(next).address}
          place={placeOf(next)}
          title={describe(next).title}
          action={t(lastLesson() ? "lesson.continue" : "course.start")}
        />
      {:else}
        <ContinueCard
          href="#/live"
          place=""
          title={t("course.complete")}
          action={t("header.real")}
        />
      {/if}
      {#if weak[0]}
        <a class="course-card row weak" href="#/learn/review">
          <span><b>{t("course.weak", { count: weak.length })}</b>{topicTitle(weak[0].topic)}</span>
          <span class="button large">{t("nav.review")}</span>
        </a>
      {/if}
    </div>
  {/if}
  {#if shown === "zab"}
    <nav class="course-links" aria-label={t("route.list")}>
      {#each ROUTE_NAMES.filter((name) => !tour || name !== "ten-minutes") as name (name)}
        <RouteLink {name} />
      {/each}
    </nav>
  {/if}
  {#each CHAPTERS as chapter (chapter.name)}
    {@const own = items.filter((item) => item.chapter === chapter)}
    {#if own.length > 0}
      <ChapterCard
        {chapter}
        items={own}
        current={tour ? undefined : next}
        detailed={!isPath(shown)}
      />
    {/if}
  {/each}
  <p class="muted">{t("course.about")}</p>
</div>

<style>
  .map {
    gap: 0.75rem;
    max-width: 67.5rem;
    margin-inline: auto;
    font-size: var(--t-14);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.75rem;
  }
  .cards {
    align-items: stretch;
  }
  .weak {
    flex: 1 1 21rem;
    color: inherit;
    text-decoration: none;
  }
  b {
    display: block;
    font-size: var(--t-16);
  }
  nav {
    gap: 0.75rem;
  }
  nav > :global(a) {
    flex-basis: 9.5rem;
    line-height: 1.25;
    justify-content: start;
    gap: 0.125rem;
    padding: 0.625rem 1rem;
  }
  .segment button {
    min-height: var(--control);
    font-size: var(--t-14);
    white-space: normal;
  }
</style>
