<!-- The main button at the end of an activity. Where the paths part, the other path stands beside it. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { forgetWayBack } from "../../ui/way-back";
  import { cardOf, isLesson } from "../lesson/catalogue";
  import { lessonAddress } from "../lesson/saved-progress";
  import { otherPathAt } from "./course-order";
  import { activityAddress, activityLabel, nextActivity, nextLesson } from "./next-activity";
  import { isRouteUnderWay, routeOf } from "./short-routes";

  /** `id` names the activity. With `skips`, the link leaves it before its end. */
  type Props = { id: string; skips?: boolean; class?: string };
  let { id, skips = false, class: look = "large primary" }: Props = $props();

  const next = $derived(nextActivity(id));
  const lesson = $derived(next.kind === "lesson" || next.kind === "short" ? next.id : undefined);
  const fork = $derived(next.kind === "lesson" && !skips ? otherPathAt(id, next.id) : undefined);
  /** After a lesson that is not on the learner's route, the main button leads back to that route. */
  const isSideTrip = $derived(isLesson(id) && isRouteUnderWay() && !routeOf(id));
  const following = $derived(isSideTrip && !skips ? nextLesson(id) : undefined);
  const label = $derived(isSideTrip ? t("route.resume") : activityLabel(next));
</script>

{#if fork}
  <a class="button large" href={lessonAddress(fork.lesson)} onclick={forgetWayBack}>
    {t(`path.${fork.path}`)}
  </a>
{:else if following}
  <a class="button large" href={lessonAddress(following)} onclick={forgetWayBack}>
    {t("next.lesson")}
  </a>
{/if}
<a
  class="button {look}"
  data-onward={!skips || undefined}
  href={activityAddress(next)}
  title={lesson && t("next.lesson.titled", { title: cardOf(lesson).title[currentLanguage()] })}
  onclick={forgetWayBack}
>
  {label}<Icon name="forward" size={16} />
</a>
