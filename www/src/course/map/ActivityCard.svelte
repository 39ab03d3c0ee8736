<!-- The main link of a page of the course: the activity that comes next, with its place. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { type Activity, activityAddress } from "../outline/next-activity";
  import ContinueCard from "./ContinueCard.svelte";
  import { describeActivity } from "./describe-progress";

  let { activity }: { activity: Activity } = $props();

  const { place, title } = $derived(describeActivity(activity));
  const action = $derived.by(() => {
    if (activity.kind === "summary") return t("next.summary");
    return t(activity.kind === "route" ? "course.start" : "lesson.continue");
  });
</script>

<ContinueCard href={activityAddress(activity)} {place} {title} {action} />
