<!-- One of the course's reference pages. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import { SECTIONS } from "../ui/navigation";
  import Glossary from "./Glossary.svelte";
  import Index from "./Index.svelte";
  import "./reference.css";
  import Search from "./search/Search.svelte";
  import { loadArticles } from "./texts";

  type Page =
    | "search"
    | "allScenarios"
    | "examples"
    | "bugs"
    | "glossary"
    | "index"
    | "rules"
    | "recipes";
  /** `anchor` names the entry to scroll to. */
  type Props = { page: Page; anchor?: string | undefined };
  let { page, anchor = "" }: Props = $props();

  const loadRecipes = () => Promise.all([import("./Recipes.svelte"), loadArticles("recipes")]);
  const loadScenarios = () =>
    Promise.all([
      import("./Scenarios.svelte"),
      import("./load-scenario-texts").then(({ loadScenarioTexts }) => loadScenarioTexts()),
    ]);
</script>

<div class="ref" data-page={page}>
  <header>
    <h1>{t(`ref.${page}`)}</h1>
    <p class="muted">{t(page === "bugs" ? "bugs.how" : `ref.${page}.about`)}</p>
  </header>
  {#if page === "search"}
    <Search>
      <p class="ref-links">
        <a href={SECTIONS.lab.examples}>{t("nav.examples")}</a>
        <a href={SECTIONS.lab.allScenarios}>{t("nav.allScenarios")}</a>
      </p>
    </Search>
  {:else if page === "allScenarios"}
    <Lazy load={loadScenarios}>
      {#snippet children([{ default: Scenarios }, texts])}
        {#key anchor}<Scenarios {texts} {anchor} />{/key}
      {/snippet}
    </Lazy>
  {:else if page === "examples"}
    <LazyComponent load={() => import("./Examples.svelte")} />
  {:else if page === "bugs"}
    <LazyComponent load={() => import("./gallery/KnownBugs.svelte")} {anchor} />
  {:else if page === "glossary"}
    <Lazy load={() => loadArticles("glossary")}>
      {#snippet children(texts)}<Glossary {texts} {anchor} />{/snippet}
    </Lazy>
  {:else if page === "recipes"}
    <Lazy load={loadRecipes}>
      {#snippet children([{ default: Recipes }, texts])}<Recipes {texts} {anchor} />{/snippet}
    </Lazy>
  {:else if page === "rules"}
    <LazyComponent load={() => import("./Rules.svelte")} />
  {:else if page === "index"}
    <Index />
  {/if}
</div>
