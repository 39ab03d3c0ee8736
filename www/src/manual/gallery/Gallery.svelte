<!-- The gallery of scenarios. Its first filter, the stories, needs neither the simulator nor the
     scenarios' texts. -->
<script lang="ts">
  import stories from "gallery:stories";
  import { onMount } from "svelte";

  import TourBanner from "../../course/stories/TourBanner.svelte";
  import { t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import { isDraft } from "../../ui/draft";
  import Lazy from "../../ui/Lazy.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import { SECTIONS } from "../../ui/navigation";
  import type { GalleryRoute } from "../../ui/route";
  import CardRows from "./CardRows.svelte";
  import GalleryFilters from "./GalleryFilters.svelte";

  let { filter, anchor }: GalleryRoute = $props();

  const loadAllScenarios = () =>
    Promise.all([
      import("./AllScenarios.svelte"),
      import("../load-scenario-texts").then(({ loadScenarioTexts }) => loadScenarioTexts()),
    ]);

  let main: HTMLElement;
  onMount(() => {
    // After Back, a card may already have the focus.
    if (main.contains(document.activeElement)) return;
    window.scrollTo(0, 0);
    main.focus({ preventScroll: true });
  });
  $effect(() => {
    document.title = `${t("header.scenarios")}: ${t(`nav.${filter}`)} · Zablab`;
    return () => {
      document.title = t("page.title");
    };
  });
</script>

<main tabindex="-1" data-page={filter} bind:this={main}>
  <header class="flex-row">
    <!-- On a phone, the site's header shows the name. -->
    <h1 class={{ "visually-hidden": viewport.phone }}>{t("header.scenarios")}</h1>
    <GalleryFilters current={filter} />
    <p class="muted">{t(`gallery.${filter}.about`)}</p>
  </header>
  {#if isDraft()}<LazyComponent load={() => import("../../ui/StillBuilding.svelte")} />{/if}
  {#if filter === "stories"}
    {#if stories.tour}<TourBanner card={stories.tour} />{/if}
    <CardRows rows={stories.rows} />
  {:else if filter === "examples"}
    <LazyComponent load={() => import("./TextbookExamples.svelte")} />
  {:else if filter === "allScenarios"}
    <Lazy load={loadAllScenarios}>
      {#snippet children([{ default: AllScenarios }, texts])}
        {#key anchor}<AllScenarios {texts} {anchor} />{/key}
      {/snippet}
    </Lazy>
  {:else}
    <LazyComponent load={() => import("./KnownBugs.svelte")} {anchor} />
  {/if}
  {#if filter !== "allScenarios"}
    <p class="all"><a href={SECTIONS.scenarios.allScenarios}>{t("nav.allScenarios")}</a></p>
  {/if}
</main>

<style>
  main {
    width: min(100%, 110rem);
    /* The scroll bar stays when the filter changes. */
    min-height: 100dvh;
    margin-inline: auto;
    padding: 0.75rem clamp(0.875rem, 3vw, 2rem) 3rem;
    outline: none;
  }

  header {
    gap: 0.5rem 1.25rem;
    margin-bottom: 0.75rem;
  }

  h1 {
    font-size: var(--t-24);
    font-weight: 750;
  }

  p {
    flex: 1 1 22rem;
    font-size: var(--t-14);
  }

  .all {
    margin-top: 1.5rem;
  }
</style>
