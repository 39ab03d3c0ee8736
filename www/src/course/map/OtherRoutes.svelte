<!-- One line with the short routes that the main button does not lead to. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { ROUTE_NAMES, routeAddress, type RouteName } from "../outline/short-routes";
  import { TOUR } from "../stories/stories";

  let { except }: { except: RouteName | undefined } = $props();

  /** A single stop needs no list. */
  const addressOf = (name: RouteName): string =>
    name === "ten-minutes" ? `#/scenario/${TOUR}` : routeAddress(name);
</script>

<nav class="flex-row muted" aria-label={t("route.list")}>
  {t("route.others")}
  {#each ROUTE_NAMES.filter((name) => name !== except) as name (name)}
    <a href={addressOf(name)}>{t(`route.${name}`)}</a>
  {/each}
</nav>

<style>
  nav {
    gap: 0 1rem;
    font-size: var(--t-14);
  }

  a {
    padding-block: 0.25rem;
    color: inherit;
  }
</style>
