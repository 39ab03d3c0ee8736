// What the start page shows a learner who has begun the course. It is loaded on demand.
import { describeActivity, progressBefore } from "../../course/map/describe-progress";
import { activityAddress, nextActivity } from "../../course/outline/next-activity";

export function nextStep(): { href: string; title: string; progress: string } {
  const activity = nextActivity();
  return {
    href: activityAddress(activity),
    title: describeActivity(activity).title,
    progress: progressBefore(activity),
  };
}
