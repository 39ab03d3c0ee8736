<!-- The main button of the start page. A newcomer's leads to the tour, without loading the course. -->
<script lang="ts">
  import { TOUR } from "../../course/stories/story-outline";
  import { hasProgress } from "../../course/lesson/progress-keys";
  import { seenStories } from "../../course/stories/seen-stories";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { SECTIONS } from "../../ui/navigation";

  const hasBegun = hasProgress() || seenStories().includes(TOUR);

  let course = $state.raw<typeof import("./next-step")>();

  const next = $derived(course?.nextStep());
  /** Until the course has loaded, or if it fails to, its map offers the same activity. */
  const href = $derived(next?.href ?? (hasBegun ? SECTIONS.course.map : `#/scenario/${TOUR}`));

  if (hasBegun) {
    import("./next-step").then(
      (module) => (course = module),
      () => undefined,
    );
  }
</script>

{#if hasBegun}
  <p data-progress>
    {#if next}
      <span class="muted">{next.progress}</span>
      <b>{next.title}</b>
    {/if}
  </p>
{/if}
<a class="button large primary" data-continue {href}>
  {t(hasBegun ? "door.continue" : "door.course")}<Icon name="arrow" />
</a>

<style>
  a {
    min-width: 14rem;
  }

  /* Its size is fixed, so that the button stays in place when the text arrives. */
  p {
    display: grid;
    align-content: center;
    width: 24rem;
    min-height: 2.5rem;
    font-size: var(--t-14);
    line-height: 1.3;
    text-align: end;
  }

  @media (width < 70em) {
    p {
      width: 100%;
      text-align: center;
    }
  }
</style>
