<!-- The main link of a page of the course: the activity that comes next, with its place. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { chapterOf } from "../lesson/catalogue";
  import { type Activity, activityAddress, activityLabel } from "../outline/next-activity";
  import { routeOf } from "../outline/short-routes";
  import ContinueCard from "./ContinueCard.svelte";
  import { describeStop, summaryOf } from "./route-stops";

  let { activity }: { activity: Activity } = $props();

  const { place, title } = $derived.by(() => {
    switch (activity.kind) {
      case "route":
      case "end":
        return { place: summaryOf(activity.id), title: activityLabel(activity) };
      case "review":
        return { place: t("route.hour"), title: t("course.reviewMistakes") };
      case "summary":
        return { place: t(`path.${activity.id}`), title: t("course.complete") };
      default: {
        const { kind, title } = describeStop(activity);
        const route = routeOf(activity.id);
        if (route) return { place: `${t(`route.${route}`)} · ${summaryOf(route)}`, title };
        if (activity.kind !== "lesson") return { place: kind, title };
        return { place: `${t(`chapter.${chapterOf(activity.id).name}`)} · ${kind}`, title };
      }
    }
  });
  const action = $derived.by(() => {
    if (activity.kind === "summary") return t("next.summary");
    return t(activity.kind === "route" ? "course.start" : "lesson.continue");
  });
</script>

<ContinueCard href={activityAddress(activity)} {place} {title} {action} />
