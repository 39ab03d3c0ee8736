<!-- A chapter on the course map: its picture, its progress, its items and links to its stories. -->
<script lang="ts">
  import type { ComponentProps } from "svelte";

  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { chapterPicture } from "../../stage/pieces/chapter-pictures";
  import Piece from "../../stage/pieces/Piece.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import { cardOf, type Chapter } from "../lesson/catalogue";
  import { doneItems } from "../outline/course-order";
  import { seenStories } from "../stories/seen-stories";
  import { STORY_CARDS } from "../stories/story-cards";
  import { TOUR } from "../stories/stories";
  import ItemList from "./ItemList.svelte";

  let { chapter, ...list }: { chapter: Chapter } & ComponentProps<typeof ItemList> = $props();

  const minutes = $derived(chapter.lessons.reduce((sum, id) => sum + cardOf(id).minutes, 0));
  /** A story belongs to the chapter of its lesson. The tour comes before all chapters. */
  const stories = $derived(
    chapter.lessons.flatMap((id) =>
      STORY_CARDS.filter(({ lesson, scenario }) => lesson === id && scenario !== TOUR),
    ),
  );
  const seen = $derived(stories.filter(({ scenario }) => seenStories().includes(scenario)));
  const lessons = $derived(list.items.filter(({ kind }) => kind === "lesson"));
  const exercises = $derived(list.items.filter(({ kind }) => kind !== "lesson"));
  /** The drills and challenges are optional, so they count only in their own list. */
  const counted = $derived(list.detailed ? exercises : lessons);
  const done = $derived(doneItems().filter((item) => counted.includes(item)).length);
</script>

<section class="course-card">
  <div class="picture">
    <Piece piece={chapterPicture(chapter.name)} scale={viewport.phone ? 0.5 : 1} />
  </div>
  <h2>
    {t(`chapter.${chapter.name}`)}
    <small class="muted">
      {done > 0 || list.detailed
        ? t("course.done", { done, all: counted.length })
        : t("course.minutes", { minutes })}
    </small>
  </h2>
  <div class="items"><ItemList {...list} items={counted} /></div>
  {#if !list.detailed && exercises.length + stories.length > 0}
    <div class="more">
      {#if exercises.length > 0}
        <details>
          <summary class="muted">{t("course.exercises", { count: exercises.length })}</summary>
          <ItemList items={exercises} />
        </details>
      {/if}
      {#if stories.length > 0}
        <details>
          <summary class="muted">
            {t("course.stories", { count: stories.length })}
            {#if seen.length > 0}· {t("course.storiesSeen", { count: seen.length })}{/if}
          </summary>
          <p>
            {#each stories as card (card)}
              <span>
                <a href={card.route}>{card[currentLanguage()].title}</a>
                {#if seen.includes(card)}<small class="text-ok">{t("gallery.seen")}</small>{/if}
              </span>
            {/each}
          </p>
        </details>
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template: "picture title" auto "picture items" auto / auto minmax(0, 1fr);
    gap: 0.375rem 1rem;
    padding: 0.75rem;
  }
  .picture {
    grid-area: picture;
    align-self: center;
    border-radius: var(--r-m);
    background: var(--board);
  }
  h2 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    align-self: end;
    gap: 0 0.625rem;
    padding-inline: 0.5rem;
    font-size: var(--t-18);
  }
  small {
    font-size: var(--t-13);
    font-weight: 500;
  }
  .items {
    grid-area: items;
  }
  .more {
    display: flex;
    flex-wrap: wrap;
    grid-column: -2;
    gap: 0 1.5rem;
    padding-inline: 0.5rem;
  }
  details[open] {
    flex-basis: 100%;
  }
  summary {
    line-height: var(--control);
    cursor: pointer;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem 0.875rem;
  }

  @media (width < 45em) {
    section {
      grid-template-areas: "picture title" "items items";
      gap: 0.25rem;
      padding: 0.5rem;
    }
    h2 {
      align-self: center;
    }
    .more {
      grid-column: 1 / -1;
    }
  }
</style>
