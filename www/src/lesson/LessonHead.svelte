<!-- Which lesson it is, how far one is in it, and the way to each of its parts. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "../shell/Icon.svelte";
  import { cardOf, chapterOf, type LessonId, numberOf } from "./catalogue";
  import type { Lesson } from "./lesson.svelte";
  import { newSeed } from "./practice";
  import { results, scoreOf } from "./progress";

  let { id, title, lesson, onclose }: { id: LessonId; title: string; lesson: Lesson; onclose: () => void } = $props();

  const all = $derived(lesson.parts.length);
  const at = $derived(lesson.practice ? all : lesson.at);
  const score = $derived.by(() => {
    void [lesson.phase, lesson.moving];
    return scoreOf(results().filter((one) => one.lesson === id), "practice");
  });
</script>

<div class="head">
  <p class="chapter">{t("lesson.number", { number: numberOf(id) })} · {t(`chapter.${chapterOf(id).name}`)}</p>
  <p class="title">{title}</p>
  <button class="button quiet close" aria-label={t("lesson.close")} title={t("lesson.close")} onclick={onclose}>
    <Icon name="close" size={16} />
  </button>
  <ol class="parts" aria-label={t("lesson.parts")}>
    {#each { length: all + 1 } as _, n (n)}
      {@const name = n < all ? t("lesson.part", { at: n + 1, all }) : t("lesson.practice")}
      <li>
        <button
          class:past={n < at} aria-label={name} title={name} aria-current={n === at ? "step" : undefined}
          onclick={() => void (n < all ? lesson.goTo(n) : lesson.practise(newSeed()))}
        >{#if n < all}<i></i>{:else}<Icon name="dice" size={18} />{/if}</button>
      </li>
    {/each}
  </ol>
  <p class="long">
    {#if lesson.practice}
      {t("lesson.practice")}{#if score.tries > 0}{" · "}{t("lesson.score", score)}{/if}
    {:else}
      {t("lesson.part", { at: at + 1, all })} · {t("lesson.length", { count: cardOf(id).minutes })}
    {/if}
  </p>
  <p class="short">{lesson.practice ? t("lesson.practice") : `${at + 1} / ${all}`}</p>
</div>

<style>
  .head { position: relative; }
  .chapter, .long, .short { color: var(--muted); font-size: var(--t-14); }
  .chapter { padding-inline-end: 28px; font-weight: 600; }
  .title { margin-block: 2px 6px; font-size: var(--t-20); font-weight: 750; line-height: 1.3; }
  .close { position: absolute; inset: -7px -10px auto auto; padding: 0; }
  .short { display: none; }
  .parts { display: flex; flex-wrap: wrap; margin-inline: -3px; padding: 0; list-style: none; }
  li { flex: 1 0 24px; max-width: 36px; }
  li button { display: grid; place-items: center; width: 100%; height: 24px; padding: 0 3px; border: 0; background: none; color: var(--muted); cursor: pointer; }
  i { width: 100%; height: 8px; border: 1px solid var(--line); border-radius: 4px; background: var(--groove); }
  .past i, [aria-current] i { border: 4px solid var(--text); }
  [aria-current] > :global(*) { border-radius: 4px; outline: 2px solid var(--text); outline-offset: 1.5px; }

  @media (width < 45em), (height < 32.5em) {
    .head { display: flex; align-items: center; gap: 8px; }
    .chapter, .parts, .long { display: none; }
    .title { flex: 1; margin: 0; color: var(--muted); font-size: var(--t-14); font-weight: 650; }
    .short { display: block; white-space: nowrap; }
    .close { position: static; order: 1; margin: -8px -12px -8px -4px; }
  }
</style>
