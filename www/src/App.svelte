<script lang="ts">
  // The one page: which of its views the address names. The lab stays behind the others, so that
  // its run goes on where one left it.
  import LabPage from "./shell/LabPage.svelte";
  import { routeOf } from "./shell/route";
  import { Settings } from "./shell/settings.svelte";

  const settings = new Settings();
  const embedded = new URLSearchParams(window.location.search).has("embed");
  const first = routeOf(window.location.hash);
  let route = $state.raw(first);
  /** What is to be opened; each time it is asked for it is another object. */
  let visit = $state.raw({ link: first.name === "lab" ? first.link : null });
  let seen = $state(first.name === "lab");

  const onhashchange = (): void => {
    route = routeOf(window.location.hash);
    if (route.name !== "lab") return;
    seen = true;
    // The lab without a link is the lab as it is.
    if (route.link !== null) visit = { link: route.link };
  };
</script>

<svelte:window {onhashchange} />

{#if route.name === "pieces"}
  {#await import("./pieces/PiecesPage.svelte") then { default: PiecesPage }}
    <PiecesPage />
  {/await}
{:else if route.name === "learn"}
  {#await import("./course/CoursePage.svelte") then { default: CoursePage }}
    <CoursePage {settings} path={route.path} />
  {/await}
{/if}
{#if seen}
  <div hidden={route.name !== "lab"}>
    {#if embedded}
      {#await import("./embed/EmbedPage.svelte") then { default: EmbedPage }}<EmbedPage {settings} {visit} />{/await}
    {:else}
      <LabPage {settings} {visit} shown={route.name === "lab"} />
    {/if}
  </div>
{/if}
