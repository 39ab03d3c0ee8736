<!-- The pages under `#/learn`: the course map, Review, Teach, the manual and the reference. -->
<script lang="ts">
  import { parseDrill } from "../course/outline/drills";
  import ItemHeader from "../course/outline/ItemHeader.svelte";
  import SiteHeader from "../ui/SiteHeader.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import type { Settings } from "../ui/settings.svelte";
  import "../course/map/course.css";
  import CourseMap from "../course/map/CourseMap.svelte";
  import RoutePage from "../course/map/RoutePage.svelte";
  import { parseShortRoute } from "../course/outline/short-routes";
  import { t } from "../i18n/t.svelte";
  import { manualPathOf, pageOf } from "./learn-route";

  /** `path` is the part of the route after `#/learn/`. */
  let { settings, path }: { settings: Settings; path: string } = $props();

  const drill = $derived(parseDrill(path));
  const shortRoute = $derived(parseShortRoute(path));
  const page = $derived(pageOf(path));
  const address = $derived(`#/learn/${path}`);
  const isProblem = $derived(/^practice\/./.test(path));
  /** The manual sets the title, the focus and the scroll position itself. */
  const isManual = $derived(page === "manual" || page === "testing");
  /** Changes when the content is replaced, but not with a tab of the map or an anchor. */
  const content = $derived.by(() => {
    if (shortRoute) return path;
    return page === "review" ? path.split("/", 2).join() : page;
  });
  const title = $derived.by(() => {
    if (shortRoute) return t(`route.${shortRoute.name}`);
    return t(drill ? `drill.${drill.name}` : `nav.${page ?? "map"}`);
  });

  let main: HTMLElement;
  $effect(() => {
    void content;
    if (isManual) return;
    window.scrollTo(0, 0);
    main.focus({ preventScroll: true });
  });
  $effect(() => {
    if (!isManual) document.title = `${title} · Zablab`;
    return () => {
      document.title = t("page.title");
    };
  });
</script>

<div class="course">
  {#if drill}
    <ItemHeader {settings} id={drill.name} {address} />
  {:else}
    <SiteHeader
      {settings}
      page={page ?? "map"}
      place={isProblem ? { kind: "problem", address } : undefined}
    />
  {/if}
  <main class={{ filled: isProblem }} tabindex="-1" bind:this={main}>
    {#if page === "review"}
      <LazyComponent load={() => import("../course/review/ReviewPage.svelte")} {settings} {path} />
    {:else if page === "teach" || page === "handout"}
      <LazyComponent load={() => import("../teach/TeacherPage.svelte")} {settings} {path} />
    {:else if page === "mark"}
      <LazyComponent
        load={() => import("../teach/marking/Marking.svelte")}
        title={t("course.page.mark")}
      />
    {:else if page === "manual" || page === "testing"}
      <LazyComponent
        load={() => import("../manual/docs/Manual.svelte")}
        path={manualPathOf(path)}
      />
    {:else if page && page !== "map"}
      <LazyComponent
        load={() => import("../manual/ReferencePage.svelte")}
        {page}
        anchor={path.split("/")[1]}
      />
    {:else if shortRoute}
      <RoutePage {...shortRoute} />
    {:else}
      {#if !page}<p role="alert">{t("course.unknown", { path })}</p>{/if}
      <CourseMap tab={path.split("/")[1]} />
    {/if}
  </main>
</div>

<style>
  .course,
  .filled {
    display: flex;
    flex-direction: column;
  }
  .course {
    min-height: 100dvh;
  }
  main {
    flex: 1;
    width: min(100%, 84rem);
    margin-inline: auto;
    padding: 1rem clamp(0.875rem, 3vw, 2rem) 3rem;
    outline: none;
  }
  [role="alert"] {
    color: var(--danger);
    font-weight: 650;
    overflow-wrap: anywhere;
  }

  @media print {
    .course {
      display: block;
    }
    main {
      padding: 0;
    }
  }
</style>
