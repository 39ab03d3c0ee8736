<!-- Shows the page that the URL names. The lab and the live page stay mounted behind other pages, so that they keep their runs. -->
<script lang="ts">
  import { onMount } from "svelte";

  import {
    hasRefusedWrites,
    probeStorage,
    watchRefusedWrites,
  } from "../engine/model/storage/browser-storage";
  import { preloadIndex } from "../manual/search/preload";
  import { acceptLogs } from "../real/logs/intake";
  import { acceptFiles } from "../ui/file-drop.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import { isDraft } from "../ui/draft";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import {
    galleryRouteOf,
    type LessonRoute,
    lessonRouteOf,
    type Route,
    routeOf,
  } from "../ui/route";
  import { Settings } from "../ui/settings.svelte";
  import SiteHeader from "../ui/SiteHeader.svelte";
  import { opensAtDoor } from "./early-downloads";
  import { loadFrontDoor, loadLabPage } from "./first-pages";
  import { enableOffline } from "./offline-service-worker";

  const settings = new Settings();
  const embedded = new URLSearchParams(window.location.search).has("embed");

  function currentRoute(): Route | LessonRoute {
    const { hash } = window.location;
    const route = (embedded ? null : lessonRouteOf(hash)) ?? routeOf(hash);
    if (embedded && route.name === "start") return routeOf("");
    // Any site can frame the page and send commands to an embed, so neither may control real servers.
    return /^(live|recording)$/.test(route.name) && (embedded || window.top !== window)
      ? routeOf("")
      : route;
  }

  // With an address of its own, the front door survives a reload and the Back button.
  if (opensAtDoor && window.location.hash === "") window.history.replaceState(null, "", "#/start");
  const initial = currentRoute();

  let route = $state.raw(initial);
  /** A new object for each navigation, so that the same link can be opened again. */
  let visit = $state.raw({ link: initial.name === "lab" ? initial.link : null });
  let labMounted = $state(initial.name === "lab");
  let liveMounted = $state(initial.name === "live");
  let term = $state<string | null>(null);
  let isUnsaved = $state(false);

  const isInCourse = $derived(route.name === "lesson" || route.name === "challenge");
  const gallery = $derived(route.name === "learn" ? galleryRouteOf(route.path) : null);

  function onhashchange(): void {
    term = null;
    route = currentRoute();
    liveMounted ||= route.name === "live";
    if (route.name !== "lab") return;
    labMounted = true;
    if (route.link !== null) visit = { link: route.link };
  }

  /** A term opens its definition without leaving the lesson, challenge or story. */
  function onclick(event: MouseEvent): void {
    const link = event.target instanceof Element && event.target.closest("[data-term]");
    if (!(link instanceof HTMLElement) || event.ctrlKey || event.metaKey) return;
    if (!isInCourse && !link.closest("[data-story]")) return;
    event.preventDefault();
    term = link.dataset["term"] ?? null;
  }

  /** Typing starts the download, not focus, because the Tab key passes through the header's field. */
  function oninput({ target }: Event): void {
    if (target instanceof Element && target.matches("[data-site-search]")) preloadIndex();
  }

  if (!embedded) {
    acceptLogs();
    acceptFiles();
  }
  onMount(() => (embedded ? undefined : enableOffline()));

  onMount(() => {
    if (embedded) return;
    probeStorage();
    isUnsaved = hasRefusedWrites();
    return watchRefusedWrites(() => (isUnsaved = hasRefusedWrites()));
  });
</script>

{#if isUnsaved}
  <LazyComponent load={() => import("../ui/StorageNotice.svelte")} />
{/if}

<svelte:window {onhashchange} {onclick} {oninput} />

{#if route.name === "start"}
  <LazyComponent load={loadFrontDoor} isFirstView {settings} />
{:else if route.name === "pieces"}
  <SiteHeader {settings} page="legend" />
  <LazyComponent load={() => import("../manual/Legend.svelte")} />
{:else if route.name === "logs"}
  <SiteHeader {settings} page="logs" />
  {#if isDraft()}
    <main><LazyComponent load={() => import("../ui/StillBuilding.svelte")} /></main>
  {:else}
    <LazyComponent load={() => import("../real/logs/LogsPage.svelte")} />
  {/if}
{:else if route.name === "recording"}
  <LazyComponent load={() => import("./RecordingPage.svelte")} {settings} />
{:else if route.name === "lesson"}
  {const lesson = $derived(route)}
  <LazyComponent
    load={() => import("./lesson/LessonPage.svelte")}
    isFirstView
    {settings}
    visit={lesson}
  />
{:else if route.name === "challenge"}
  {const { id } = $derived(route)}
  <LazyComponent load={() => import("../course/challenge/ChallengePage.svelte")} {settings} {id} />
{:else if route.name === "playlist"}
  {const { use, path } = $derived(route)}
  <Lazy load={() => import("../teach/PlaylistPage.svelte")}>
    {#snippet children({ default: PlaylistPage })}
      {#key use + path}<PlaylistPage {settings} {use} {path} />{/key}
    {/snippet}
  </Lazy>
{:else if gallery}
  <SiteHeader {settings} page={gallery.filter} />
  <LazyComponent load={() => import("../manual/gallery/Gallery.svelte")} isFirstView {...gallery} />
{:else if route.name === "learn"}
  {const { path } = $derived(route)}
  <LazyComponent load={() => import("./LearnPages.svelte")} isFirstView {settings} {path} />
{/if}
{#if term !== null}
  <LazyComponent
    load={() => import("./lesson/TermDialog.svelte")}
    isDialog
    term={term ?? ""}
    keepsPage={!isInCourse}
    onclose={() => (term = null)}
  />
{/if}
{#if liveMounted}
  <div hidden={route.name !== "live"}>
    <LazyComponent load={() => import("./LiveRoute.svelte")} {settings} {route} />
  </div>
{/if}
{#if labMounted}
  <div hidden={route.name !== "lab"}>
    {#if embedded}
      <LazyComponent load={() => import("../teach/embed/EmbedPage.svelte")} {settings} {visit} />
    {:else}
      <LazyComponent
        load={loadLabPage}
        isFirstView
        {settings}
        {visit}
        visible={route.name === "lab"}
      />
    {/if}
  </div>
{/if}
