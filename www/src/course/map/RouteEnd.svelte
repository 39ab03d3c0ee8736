<!-- What comes after a short route. The user has left it, even if some of its stops are open. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { nextActivity } from "../outline/next-activity";
  import { leaveRoute, type RouteName } from "../outline/short-routes";
  import ActivityCard from "./ActivityCard.svelte";

  let { name }: { name: RouteName } = $props();

  const next = untrack(() => {
    leaveRoute(name);
    return nextActivity();
  });
</script>

<ActivityCard activity={next} />
