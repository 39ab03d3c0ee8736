<!-- A short route: its stops, and at its end, what comes next. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { followRoute, type RouteName } from "../outline/short-routes";
  import ContinueCard from "./ContinueCard.svelte";
  import { stopsOf, summaryOf } from "./route-stops";
  import RouteEnd from "./RouteEnd.svelte";

  let { name, isEnd }: { name: RouteName; isEnd: boolean } = $props();

  const title = $derived(t(`route.${name}`));
  const stops = $derived(stopsOf(name));
  const next = $derived(isEnd ? undefined : stops.find(({ isDone }) => !isDone));

  $effect(() => followRoute(name));
</script>

<div class="route grid-column">
  <a class="back" href="#/learn/map/zab"><Icon name="back" size={16} />{t("nav.map")}</a>
  <h1>{isEnd ? t("route.end", { title }) : title}</h1>
  <p>{t(`route.${name}.about`)} <span class="muted">{summaryOf(stops)}</span></p>
  {#if next}
    <ContinueCard
      href={next.address}
      place={t(next === stops[0] ? "route.part.first" : "route.part.next")}
      title={next.title}
      action={t(next === stops[0] ? "course.start" : "lesson.continue")}
    />
  {:else}
    <RouteEnd {name} />
  {/if}
  {#if stops.length > 1}
    <h2>{t("route.parts")}</h2>
    <ol class="course-card plain-list">
      {#each stops as stop (stop.address)}
        <li>
          <a
            class="course-item"
            href={stop.address}
            aria-current={stop === next ? "step" : undefined}
          >
            <span class="course-mark" class:done={stop.isDone}>
              {#if stop.isDone}
                <Icon name="check" size={14} />
                <span class="visually-hidden">{t("lesson.finished")}</span>
              {:else}
                <Icon name={stop.icon} size={14} />
              {/if}
            </span>
            <span class="name">{stop.title}</span>
            <small>{stop.kind} · {t("route.minutes", { minutes: stop.minutes })}</small>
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
