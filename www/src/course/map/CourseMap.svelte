<!-- The course map: the one thing to do next, the other routes, and the chapters of a path. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { isDraft } from "../../ui/draft";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import { SECTIONS } from "../../ui/navigation";
  import { isStudentCopy } from "../../ui/single-file";
  import { CHAPTERS } from "../lesson/catalogue";
  import { aboutPath, isPath, PATHS } from "../lesson/course-paths";
  import { savedScreen } from "../lesson/saved-progress";
  import { ITEMS, itemsOf, pathOf } from "../outline/course-order";
  import { nextActivity } from "../outline/next-activity";
  import { followedRoute, isDone, storyAddress } from "../outline/short-routes";
  import { standings } from "../review/choose-next-topic";
  import { TOUR } from "../stories/stories";
  import { storyCardOf } from "../stories/story-cards";
  import TourBanner from "../stories/TourBanner.svelte";
  import ActivityCard from "./ActivityCard.svelte";
  import ChapterCard from "./ChapterCard.svelte";
  import { progressOn } from "./describe-progress";
  import OtherRoutes from "./OtherRoutes.svelte";

  /** Without a `tab`, the map shows the path that the user is on. */
  let { tab }: { tab: string | undefined } = $props();

  const TABS = [...PATHS, "challenges"] as const;

  const next = $derived(nextActivity());
  const current = $derived(ITEMS.find(({ id }) => next.kind === "lesson" && id === next.id));
  const shown = $derived(TABS.find((name) => name === tab) ?? pathOf(current?.id));
  const items = $derived(
    isPath(shown) ? itemsOf(shown) : ITEMS.filter(({ kind }) => kind !== "lesson"),
  );
  const progress = $derived(
    isPath(shown)
      ? progressOn(shown)
      : t("course.done", { done: items.filter(isDone).length, all: items.length }),
  );
  const weakCount = $derived(standings().filter(({ level }) => level === "weak").length);
  const tour = $derived(next.kind === "story" && next.id === TOUR ? storyCardOf(TOUR) : undefined);
  const tourAction = $derived(t(savedScreen(TOUR) ? "lesson.continue" : "course.start"));
  const offeredRoute = $derived.by(() => {
    if (tour) return "ten-minutes";
    return next.kind === "route" ? next.id : followedRoute();
  });
</script>

<div class="map grid-column">
  <h1 class="visually-hidden">{t("nav.map")}</h1>
  {#if tour}
    <TourBanner card={tour} href={storyAddress(TOUR)} action={tourAction} />
    {#if isDraft()}<LazyComponent load={() => import("../../ui/StillBuilding.svelte")} />{/if}
  {:else}
    <ActivityCard activity={next} />
  {/if}
  <OtherRoutes except={offeredRoute} />
  <div class="row flex-row">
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
      {progress} ·
      <a href="#/learn/review">
        {weakCount > 0 ? t("course.weak", { count: weakCount }) : t("nav.review")}
      </a>
      {#if isPath(shown)}· <a href="#/learn/recap/{shown}">{t("next.summary")}</a>{/if}
      {#if !isStudentCopy()}· <a href={SECTIONS.teach.teach}>{t("header.teach")}</a>{/if}
    </p>
  </div>
  <p class="muted">{isPath(shown) ? aboutPath(shown) : t("path.challenges.about")}</p>
  {#each CHAPTERS as chapter (chapter.name)}
    {const own = $derived(items.filter((item) => item.chapter === chapter))}
    {#if own.length > 0}
      <ChapterCard {chapter} items={own} {current} detailed={!isPath(shown)} />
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
    justify-content: space-between;
    gap: 0.75rem;
  }
  .segment button {
    min-height: var(--control);
    font-size: var(--t-14);
    white-space: normal;
  }
</style>
