<!-- A lesson's title and progress, with a button for each step. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "../ui/Icon.svelte";
  import { cardOf, chapterOf, type LessonId, numberOf } from "./catalogue";
  import type { Lesson } from "./lesson.svelte";
  import { newSeed } from "./practice";
  import { results, scoreOf } from "./progress";

  let {
    id,
    title,
    lesson,
    onclose,
  }: { id: LessonId; title: string; lesson: Lesson; onclose: () => void } = $props();

  const all = $derived(lesson.parts.length);
  const at = $derived(lesson.practice ? all : lesson.at);
  const score = $derived.by(() => {
    void [lesson.phase, lesson.seeking];
    return scoreOf(
      results().filter((item) => item.lesson === id),
      "practice",
    );
  });
</script>

<div class="head">
  <p class="chapter">
    {t("lesson.number", { number: numberOf(id) })} · {t(`chapter.${chapterOf(id).name}`)}
  </p>
  <p class="title"><span class="short">{numberOf(id)}.</span> {title}</p>
  <button
    class="button quiet icon close"
    aria-label={t("lesson.close")}
    title={t("lesson.close")}
    onclick={onclose}
  >
    <Icon name="close" size={16} />
  </button>
  <ol class="parts" aria-label={t("lesson.parts")}>
    {#each { length: all + 1 }, n (n)}
      {@const name = n < all ? t("lesson.part", { at: n + 1, all }) : t("lesson.practice")}
      <li>
        <button
          class:past={n < at}
          aria-label={name}
          title={name}
          aria-current={n === at ? "step" : undefined}
          onclick={() => void (n < all ? lesson.goTo(n) : lesson.startPractice(newSeed()))}
        >
          {#if n < all}<i></i>{:else}<Icon name="dice" size={18} />{/if}
        </button>
      </li>
    {/each}
  </ol>
  <p class="long">
    {#if lesson.practice}
      {t("lesson.practice")}{#if score.tries > 0}{` · ${t("lesson.score", score)}`}{/if}
    {:else}
      {t("lesson.part", { at: at + 1, all })} · {t("lesson.length", { count: cardOf(id).minutes })}
    {/if}
  </p>
  <p class="short">{lesson.practice ? t("lesson.practice") : `${at + 1} / ${all}`}</p>
</div>

<style>
  .head {
    position: relative;
  }
  .chapter,
  .long,
  .short {
    color: var(--muted);
    font-size: var(--t-14);
  }
  .chapter {
    padding-inline-end: 1.75rem;
    font-weight: 600;
  }
  .title {
    margin-block: 2px 0.375rem;
    font-size: var(--t-20);
    font-weight: 750;
    line-height: 1.3;
  }
  .close {
    position: absolute;
    inset: -0.4375rem -0.625rem auto auto;
    padding: 0;
  }
  .short {
    display: none;
  }
  .parts {
    display: flex;
    flex-wrap: wrap;
    margin-inline: -0.375rem;
    padding: 0;
    list-style: none;
  }
  li {
    flex: 1 0 1.5rem;
    max-width: 2.25rem;
  }
  li button {
    display: grid;
    place-items: center;
    width: 100%;
    height: 1.5rem;
    padding: 0 3px;
    border: 0;
    background: none;
    color: var(--muted);
    cursor: pointer;
  }
  i {
    width: 100%;
    height: 0.5rem;
    border: 1px solid var(--line);
    border-radius: 0.25rem;
    background: var(--groove);
  }
  .past i,
  [aria-current] i {
    border: 0.25rem solid var(--text);
  }
  [aria-current] > :global(*) {
    border-radius: 0.25rem;
    outline: 2px solid var(--text);
    outline-offset: 1.5px;
  }

  @media (width < 45em), (height < 32.5em) {
    .head {
      display: flex;
      align-items: center;
      gap: 0.5rem;
    }
    .chapter,
    .parts,
    .long {
      display: none;
    }
    .title {
      flex: 1;
      margin: 0;
      color: var(--muted);
      font-size: var(--t-14);
      font-weight: 650;
    }
    .short {
      display: inline;
      white-space: nowrap;
    }
    .close {
      position: static;
      order: 1;
      margin: -0.5rem -0.75rem -0.5rem -0.25rem;
    }
  }
</style>
