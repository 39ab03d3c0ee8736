<!-- Lessons by the questions that they answer. Unless it is told which: the next few, and the way to all. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import Icon from "../shell/Icon.svelte";
  import { cardOf, type LessonId, LESSONS, numberOf } from "./catalogue";
  import { finished, nextPlace } from "./progress";

  let { lessons, onchoose }: { lessons?: readonly LessonId[]; onchoose?: () => void } = $props();

  const FEW = 3;
  const known = finished();
  const next = nextPlace();
  const from = next ? numberOf(next.id) - 1 : 0;
</script>

<ol>
  {#each lessons ?? LESSONS.slice(from, from + FEW) as id (id)}
    {@const { title, about, minutes } = cardOf(id)}
    <li>
      <a class="one" href="#/lesson/{id}" title={about[currentLanguage()]} aria-current={id === next?.id ? "step" : undefined} onclick={() => onchoose?.()}>
        <span class="number">{numberOf(id)}</span>
        <span class="name">{title[currentLanguage()]}</span>
        {#if known.includes(id)}
          <small class="done"><Icon name="tick" size={14} />{t("lesson.finished")}</small>
        {:else}
          <small>{t("lesson.minutes", { count: minutes })}</small>
        {/if}
      </a>
    </li>
  {/each}
</ol>
{#if !lessons}<a class="all" href="#/learn">{t("lesson.all")}</a>{/if}

<style>
  ol { padding: 0; list-style: none; }
  .one { display: flex; align-items: center; gap: 10px; min-height: 44px; padding: 4px 8px; border-radius: var(--r-m); color: inherit; text-decoration: none; }
  .one:hover { background: var(--raised); }
  .one:hover .name { text-decoration: underline; }
  .number { display: grid; flex: none; place-content: center; width: 1.625rem; height: 1.625rem; border-radius: 50%; background: var(--groove); font-size: var(--t-12); font-weight: 700; }
  [aria-current] .number { background: var(--ink-btn); color: var(--ink-btn-text); }
  .name { flex: 1; font-size: var(--t-14); font-weight: 600; line-height: 1.35; }
  small { display: flex; align-items: center; gap: 2px; color: var(--muted); font-size: var(--t-12); white-space: nowrap; }
  .done { color: var(--ok); font-weight: 650; }
  .all { display: inline-block; padding: 4px 8px; font-size: var(--t-14); font-weight: 600; }
</style>
