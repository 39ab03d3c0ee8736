<!-- One line with the routes that the main button does not lead to. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { lessonAddress } from "../lesson/saved-progress";
  import { nextLesson } from "../outline/next-activity";
  import {
    enterStage,
    isRouteUnderWay,
    nextStop,
    ROUTE_NAMES,
    routeAddress,
    type RouteName,
    storyAddress,
  } from "../outline/short-routes";
  import { TOUR } from "../stories/stories";

  let { except }: { except: RouteName | undefined } = $props();

  const lesson = $derived(isRouteUnderWay() ? nextLesson() : undefined);

  /** A single stop needs no list. */
  const addressOf = (name: RouteName): string =>
    name === "ten-minutes" ? storyAddress(TOUR) : routeAddress(name);
</script>

<nav class="flex-row muted" aria-label={t("route.list")}>
  {t("route.others")}
  {#each ROUTE_NAMES.filter((name) => name !== except) as name (name)}
    <span class="route">
      <a href={addressOf(name)}>{t(`route.${name}`)}</a>
      {#if !nextStop(name)}<small class="text-ok">{t("course.routeDone")}</small>{/if}
    </span>
  {/each}
  {#if lesson}
    <a href={lessonAddress(lesson)} onclick={() => enterStage("lessons")}>{t("route.lessons")}</a>
  {/if}
</nav>

<style>
  nav {
    gap: 0 1rem;
    font-size: var(--t-14);
  }

  .route {
    display: flex;
    align-items: baseline;
    gap: 0.375rem;
  }

  a {
    padding-block: 0.25rem;
    color: inherit;
  }
</style>
