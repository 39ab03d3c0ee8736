<!-- What comes after a short route. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { SECTIONS } from "../../ui/navigation";
  import { drillAddress } from "../outline/drills";
  import { routeAddress, type RouteName } from "../outline/short-routes";
  import { stopsOf, summaryOf } from "./route-stops";

  let { name }: { name: RouteName } = $props();

  const OFFERS = {
    hour: { title: "route.hour", address: routeAddress("hour") },
    course: { title: "path.zab", address: "#/learn/map/zab" },
    voter: { title: "drill.voter", address: drillAddress("voter") },
    scenarios: { title: "header.scenarios", address: SECTIONS.scenarios.stories },
    real: { title: "header.real", address: SECTIONS.real.live },
  } as const;

  /** The first is the recommended one. */
  const SEQUELS: Record<RouteName, (keyof typeof OFFERS)[]> = {
    "ten-minutes": ["hour", "scenarios", "course"],
    hour: ["course", "scenarios", "real"],
    election: ["voter", "hour", "scenarios"],
  };
</script>

<h2>{t("route.after")}</h2>
<div class="course-links">
  {#each SEQUELS[name] as offer, index (offer)}
    <a class="button" class:primary={index === 0} href={OFFERS[offer].address}>
      <b>{t(OFFERS[offer].title)}</b>{t(`route.after.${offer}`)}
      {#if offer === "hour"}<small>{summaryOf(stopsOf(offer))}</small>{/if}
    </a>
  {/each}
</div>

<style>
  h2 {
    margin-top: 0.5rem;
    font-size: var(--t-20);
  }

  small {
    font-size: var(--t-13);
    font-weight: 650;
  }

  .course-links a {
    flex-basis: 13rem;
    justify-content: start;
    margin-bottom: 0.25rem;
  }
</style>
