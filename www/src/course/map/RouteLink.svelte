<!-- A large link to a short route, inside `.course-links`. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { routeAddress, type RouteName } from "../outline/short-routes";
  import { stopsOf, summaryOf } from "./route-stops";

  let { name }: { name: RouteName } = $props();

  const stops = $derived(stopsOf(name));
  /** A single stop needs no list. */
  const href = $derived(stops.length === 1 ? stops[0]?.address : routeAddress(name));
</script>

<a class="button" {href}>
  <b>
    {t(`route.${name}`)}
  </b>
  {summaryOf(stops)}
</a>
