<!-- The pages at `#/learn`: the map of the course, and what goes with it. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("lesson", "course");
</script>

<script lang="ts">
  import { onMount } from "svelte";

  import { keepPage } from "../shell/offline";
  import type { Settings } from "../shell/settings.svelte";
  import TopBar from "../shell/TopBar.svelte";
  import Answers from "./Answers.svelte";
  import Home from "./Home.svelte";

  let { settings, path }: { settings: Settings; /** What follows `#/learn/`. */ path: string } = $props();

  const PAGES = ["home", "scenarios", "glossary", "index", "recipes", "teach", "handout", "answers"] as const;
  const page = $derived(PAGES.find((one) => one === (path.split("/")[0] || "home")));

  let main: HTMLElement;
  onMount(keepPage);
  $effect(() => {
    void page;
    window.scrollTo(0, 0);
    main.focus({ preventScroll: true });
  });
  $effect(() => {
    document.title = `${t(`course.page.${page ?? "home"}`)} · Zablab`;
    return () => { document.title = t("page.title"); };
  });
</script>

<div class="course">
  <div class="bar"><TopBar {settings}><a class="button" href="#/lab">{t("course.lab")}</a></TopBar></div>
  <nav aria-label={t("course.pages")}>
    {#each PAGES as one (one)}
      <a href="#/learn{one === 'home' ? '' : `/${one}`}" aria-current={one === page ? "page" : undefined}>{t(`course.page.${one}`)}</a>
    {/each}
  </nav>
  <main tabindex="-1" bind:this={main}>
    {#if page === "answers"}
      <Answers />
    {:else if page && page !== "home"}
      {#await import("../reference/ReferencePage.svelte") then { default: ReferencePage }}<ReferencePage {page} />{/await}
    {:else}
      {#if !page}<p role="alert">{t("course.unknown", { path })}</p>{/if}
      <Home reduced={settings.reduced} />
    {/if}
  </main>
</div>

<style>
  .bar { height: 3.5rem; }
  a { color: inherit; text-decoration: none; }
  nav, main { max-width: 84rem; margin-inline: auto; padding-inline: clamp(14px, 3vw, 32px); }
  nav { display: flex; flex-wrap: wrap; gap: 0 20px; padding-top: 4px; }
  nav a { padding-block: 8px 5px; border-bottom: 3px solid transparent; color: var(--muted); font-size: var(--t-14); font-weight: 650; }
  nav a:hover, nav [aria-current] { color: var(--text); }
  nav [aria-current] { border-color: currentcolor; }
  main { padding-block: 16px 48px; outline: none; }
  [role="alert"] { color: var(--danger); font-weight: 650; overflow-wrap: anywhere; }

  @media print {
    .bar, nav { display: none; }
    main { padding: 0; }
  }
</style>
