<!-- Up to three frames of a lesson's run, with one line each. A frame leads back to its step. -->
<script lang="ts">
  import recaps from "gallery:recaps";

  import type { LessonId } from "../../course/lesson/catalogue";
  import RichText from "../../course/lesson/RichText.svelte";
  import { COVER } from "../../course/stories/cards";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Marks from "../../stage/pieces/Marks.svelte";
  import { isDraft } from "../../ui/draft";
  import LazyComponent from "../../ui/LazyComponent.svelte";

  let { lesson }: { lesson: LessonId } = $props();
</script>

{#if isDraft()}<LazyComponent load={() => import("../../ui/StillBuilding.svelte")} />{/if}
<ol class="plain-list" aria-label={t("lesson.recap")} data-recap>
  {#each recaps[lesson] ?? [] as frame (frame.step)}
    {const { line, marks } = $derived(frame[currentLanguage()])}
    <li>
      <a href="#/lesson/{lesson}/{frame.step}">
        <svg viewBox="0 0 {COVER.width} {COVER.height}" aria-hidden="true"><Marks {marks} /></svg>
        <b><RichText text={line} /></b>
      </a>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.75rem;
  }

  li {
    flex: 1 1 13rem;
    max-width: 22rem;
  }

  a {
    display: grid;
    align-content: start;
    height: 100%;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    color: inherit;
    text-decoration: none;
    overflow: hidden;
  }

  a:hover {
    border-color: var(--line);
  }

  svg {
    width: 100%;
    background: var(--board);
  }

  b {
    padding: 0.5rem 0.75rem;
    font-size: 0.9375rem;
    line-height: 1.3;
    text-align: center;
  }
</style>
