<!-- The course overview: chapters, lessons and the user's progress. -->
<script lang="ts">
  import { MediaQuery } from "svelte/reactivity";

  import { currentLanguage, t } from "../i18n/t.svelte";
  import { cardOf, CHAPTERS, type LessonId, LESSONS, numberOf } from "../lesson/catalogue";
  import LessonList from "../lesson/LessonList.svelte";
  import { finished, resumePoint } from "../lesson/progress";
  import { EMBLEMS } from "../pieces/emblems";
  import Piece from "../pieces/Piece.svelte";
  import Icon from "../ui/Icon.svelte";
  import Lazy from "../ui/Lazy.svelte";

  let { reduced }: { reduced: boolean } = $props();

  const done = finished();
  const next = resumePoint();
  const minutesOf = (lessons: readonly LessonId[]): number =>
    lessons.reduce((sum, id) => sum + cardOf(id).minutes, 0);
  const wide = new MediaQuery("min-width: 60em");
</script>

<div class="hero">
  <div>
    <h1>{t("course.headline")}</h1>
    <p class="muted">{t("course.about")}</p>
    <div class="entries">
      <a class="button primary" data-continue href={next?.address ?? "#/learn/answers"}>
        {#if next}
          <b>
            <Icon name="play" size={16} />{t(
              next.address === `#/lesson/${LESSONS[0]}` ? "course.begin" : "course.continue",
              { number: numberOf(next.id) },
            )}
          </b>
          {cardOf(next.id).title[currentLanguage()]}
        {:else}
          <b><Icon name="check" size={16} />{t("course.complete")}</b>{t("answers.own")}
        {/if}
      </a>
      <a class="button" href="#/lab">
        <b><Icon name="partition" size={16} />{t("course.lab")}</b>{t("course.lab.about")}
      </a>
    </div>
  </div>
  {#if wide.current}
    <Lazy load={() => import("./Election.svelte")}>
      {#snippet children({ default: Election })}<Election {reduced} />{/snippet}
    </Lazy>
  {/if}
</div>

<div class="heading">
  <h2>{t("course.map")}</h2>
  <p class="muted">
    {t("course.length", { count: LESSONS.length, minutes: minutesOf(LESSONS) })} · {t(
      "course.progress",
      { done: done.length },
    )}
  </p>
</div>
<div class="map">
  {#each CHAPTERS as { name, lessons } (name)}
    {@const piece = EMBLEMS[name]}
    <section class:current={lessons.some((id) => id === next?.id)}>
      <header>
        <span class="emblem">
          <Piece {piece} scale={46 / Math.max(piece.box.width, piece.box.height)} />
        </span>
        <div>
          <h3>{t(`chapter.${name}`)}</h3>
          <p class="muted">
            {t("course.length", { count: lessons.length, minutes: minutesOf(lessons) })}
          </p>
        </div>
      </header>
      <LessonList {lessons} />
    </section>
  {/each}
</div>

<style>
  .hero {
    display: grid;
    align-items: center;
    gap: 2.5rem;
    margin-bottom: 1.5rem;
  }
  h1 {
    font-size: clamp(1.75rem, 3vw, 2.625rem);
    font-weight: 800;
    letter-spacing: -0.02em;
    line-height: 1.18;
    text-wrap: balance;
  }
  h1:lang(zh) {
    letter-spacing: 0;
    line-height: 1.3;
    word-break: keep-all;
    overflow-wrap: anywhere;
  }
  .hero p {
    margin-block: 0.875rem 1.375rem;
    font-size: var(--t-18);
  }
  .entries {
    display: flex;
    flex-wrap: wrap;
    gap: 0.875rem;
  }
  .entries a {
    height: auto;
    flex: 1 1 11rem;
    flex-direction: column;
    align-items: start;
    justify-content: start;
    padding: 1rem;
    border-radius: var(--r-l);
    font-weight: 400;
    text-decoration: none;
    white-space: normal;
  }
  .entries a:not(.primary) {
    color: inherit;
  }
  .entries .primary {
    flex-basis: 17rem;
  }
  b {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    font-size: var(--t-18);
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 0.875rem;
    margin-bottom: 0.875rem;
    font-size: var(--t-14);
  }
  h2 {
    font-size: var(--t-20);
  }
  .map {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr));
    gap: 1.5rem;
  }
  section {
    padding: 0.875rem 0.5rem 0.5rem;
    border: 1.5px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    box-shadow: 0 var(--lip-m) 0 var(--hair);
  }
  .current {
    border-color: var(--text);
    box-shadow: 0 var(--lip-m) 0 var(--text);
  }
  header {
    display: flex;
    align-items: center;
    gap: 0.75rem;
    padding: 0 0.5rem 0.5rem;
    font-size: var(--t-14);
  }
  h3 {
    font-size: var(--t-18);
  }
  .emblem {
    display: grid;
    place-content: center;
    width: 3.5rem;
    height: 3.5rem;
    border-radius: var(--r-m);
    background: var(--groove);
  }

  @media (width >= 60em) {
    .hero {
      grid-template-columns: 1fr 1fr;
      min-height: 23.25rem;
      margin-bottom: 0.25rem;
    }
  }
</style>
