<!-- The main button of the start page. A newcomer's leads to the tour, without loading the course. -->
<script lang="ts">
  import { TOUR } from "../../course/stories/story-outline";
  import { hasProgress } from "../../course/lesson/progress-keys";
  import { seenStories } from "../../course/stories/seen-stories";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { SECTIONS } from "../../ui/navigation";

  const hasBegun = hasProgress() || seenStories().includes(TOUR);

  /** Until the course has loaded, or if it fails to, its map offers the same activity. */
  let href = $state(hasBegun ? SECTIONS.course.map : `#/scenario/${TOUR}`);

  if (hasBegun) {
    import("../../course/outline/next-activity").then(
      ({ activityAddress, nextActivity }) => (href = activityAddress(nextActivity())),
      () => undefined,
    );
  }
</script>

<a class="button large primary" data-continue {href}>
  {t(hasBegun ? "door.continue" : "door.course")}<Icon name="arrow" />
</a>

<style>
  a {
    min-width: 14rem;
  }
</style>
