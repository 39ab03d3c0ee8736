<!-- A short route: its stops, and at its end, what comes next. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import {
    enterStage,
    isDone,
    nextStop,
    type RouteName,
    SHORT_ROUTES,
    stopAddress,
  } from "../outline/short-routes";
  import ContinueCard from "./ContinueCard.svelte";
  import { describeStop, summaryOf } from "./route-stops";
  import RouteEnd from "./RouteEnd.svelte";

  let { name, isEnd }: { name: RouteName; isEnd: boolean } = $props();

  const title = $derived(t(`route.${name}`));
  const stops = $derived(SHORT_ROUTES[name]);
  const next = $derived(isEnd ? undefined : nextStop(name));

  /** Only choosing a stop of the route makes the main buttons follow it. */
  function follow(): void {
    if (name !== "ten-minutes") enterStage(name);
  }
</script>

<div class="route grid-column">
  <a class="back" href="#/learn/map/zab"><Icon name="back" size={16} />{t("nav.map")}</a>
  <h1>{isEnd ? t("route.end", { title }) : title}</h1>
  <p>{t(`route.${name}.about`)} <span class="muted">{summaryOf(name)}</span></p>
  {#if next}
    <ContinueCard
      href={stopAddress(next)}
      onclick={follow}
      place={t(next === stops[0] ? "route.part.first" : "route.part.next")}
      title={describeStop(next).title}
      action={t(next === stops[0] ? "course.start" : "lesson.continue")}
    />
  {:else}
    <h2>{t("route.after")}</h2>
    {#key name}<RouteEnd {name} />{/key}
  {/if}
  {#if stops.length > 1}
    <h2>{t("route.parts")}</h2>
    <ol class="course-card plain-list">
      {#each stops as stop (stop.id)}
        {const card = $derived(describeStop(stop))}
        <li>
          <a
            class="course-item"
            href={stopAddress(stop)}
            onclick={follow}
            aria-current={stop === next ? "step" : undefined}
          >
            <span class={["course-mark", { done: isDone(stop) }]}>
              {#if isDone(stop)}
                <Icon name="check" size={14} />
                <span class="visually-hidden">{t("lesson.finished")}</span>
              {:else}
                <Icon name={card.icon} size={14} />
              {/if}
            </span>
            <span class="name">{card.title}</span>
            <small>{card.kind} · {t("route.minutes", { minutes: card.minutes })}</small>
          </a>
        </li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  .route {
    gap: 0.75rem;
    max-width: 48rem;
    margin-inline: auto;
  }

  .back {
    display: flex;
    align-items: center;
    justify-self: start;
    min-height: var(--control);
    font-size: var(--t-14);
  }

  h1 {
    font-size: clamp(1.5rem, 3vw, 2rem);
    font-weight: 750;
    line-height: 1.2;
  }

  h2 {
    margin-top: 0.5rem;
    font-size: var(--t-20);
  }

  p span {
    white-space: nowrap;
  }

  ol.course-card {
    padding: 0.5rem;
  }

  .name {
    flex: 1;
  }

  small {
    font-size: var(--t-13);
    font-weight: 400;
  }
</style>
