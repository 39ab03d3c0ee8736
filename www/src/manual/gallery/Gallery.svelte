<!-- The stories, as cards. This page needs neither the simulator nor the scenarios' texts. -->
<script lang="ts">
  import stories from "gallery:stories";
  import { onMount } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import CardRows from "./CardRows.svelte";
  import TourBanner from "./TourBanner.svelte";

  let main: HTMLElement;
  onMount(() => {
    // After Back, a card may already have the focus.
    if (main.contains(document.activeElement)) return;
    window.scrollTo(0, 0);
    main.focus({ preventScroll: true });
  });
  $effect(() => {
    document.title = `${t("nav.scenarios")} · Zablab`;
    return () => {
      document.title = t("page.title");
    };
  });
</script>

<main tabindex="-1" bind:this={main}>
  <h1 class="visually-hidden">{t("nav.scenarios")}</h1>
  {#if stories.tour}<TourBanner card={stories.tour} />{/if}
  <CardRows rows={stories.rows} />
</main>

<style>
  main {
    width: min(100%, 110rem);
    /* The scroll bar is there before all rows are. */
    min-height: 100dvh;
    margin-inline: auto;
    padding: 0.75rem clamp(0.875rem, 3vw, 2rem) 3rem;
    outline: none;
  }
</style>
