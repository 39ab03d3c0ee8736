<!-- One of the course's reference pages. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("reference");
</script>

<script lang="ts">
  import Lazy from "../ui/Lazy.svelte";
  import Glossary from "./Glossary.svelte";
  import Handout from "./Handout.svelte";
  import Index from "./Index.svelte";
  import "./reference.css";
  import Scenarios from "./Scenarios.svelte";
  import Teach from "./Teach.svelte";
  import { loadAllLessons } from "./teaching";
  import { loadArticles } from "./texts";

  type Page = "scenarios" | "glossary" | "index" | "recipes" | "teach" | "handout";
  let { page }: { page: Page } = $props();

  const loadRecipes = () => Promise.all([import("./Recipes.svelte"), loadArticles("recipes")]);
  const loadHandout = () => Promise.all([loadArticles("summary"), loadArticles("exercises")]);
  const loadTeaching = () =>
    Promise.all([
      loadAllLessons(),
      loadArticles("misconceptions"),
      loadArticles("discussion"),
      loadArticles("exercises"),
    ]);
</script>

<div class="ref" data-page={page}>
  <header>
    <h1>{t(`ref.${page}`)}</h1>
    <p class="muted">{t(`ref.${page}.about`)}</p>
  </header>
  {#if page === "scenarios"}
    <Lazy load={() => loadArticles("scenarios")}>
      {#snippet children(texts)}<Scenarios {texts} />{/snippet}
    </Lazy>
  {:else if page === "glossary"}
    <Lazy load={() => loadArticles("glossary")}>
      {#snippet children(texts)}<Glossary {texts} />{/snippet}
    </Lazy>
  {:else if page === "recipes"}
    <Lazy load={loadRecipes}>
      {#snippet children([{ default: Recipes }, texts])}<Recipes {texts} />{/snippet}
    </Lazy>
  {:else if page === "index"}
    <Index />
  {:else if page === "teach"}
    <Lazy load={loadTeaching}>
      {#snippet children([lessons, misconceptions, discussion, exercises])}
        <Teach {lessons} {misconceptions} {discussion} {exercises} />
      {/snippet}
    </Lazy>
  {:else}
    <Lazy load={loadHandout}>
      {#snippet children([summary, exercises])}<Handout {summary} {exercises} />{/snippet}
    </Lazy>
  {/if}
</div>
