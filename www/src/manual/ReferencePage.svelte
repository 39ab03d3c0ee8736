<!-- One of the course's reference pages. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import Glossary from "./Glossary.svelte";
  import Index from "./Index.svelte";
  import "./reference.css";
  import Search from "./search/Search.svelte";
  import { loadArticles } from "./texts";

  type Page = "search" | "glossary" | "index" | "rules" | "recipes" | "misconceptions";
  /** `anchor` names the entry to scroll to. */
  type Props = { page: Page; anchor?: string | undefined };
  let { page, anchor = "" }: Props = $props();

  const loadRecipes = () => Promise.all([import("./Recipes.svelte"), loadArticles("recipes")]);
</script>

<div class="ref" data-page={page}>
  <header>
    <h1>{t(`ref.${page}`)}</h1>
    <p class="muted">{t(`ref.${page}.about`)}</p>
  </header>
  {#if page === "search"}
    <Search />
  {:else if page === "glossary"}
    <Lazy load={() => loadArticles("glossary")}>
      {#snippet children(texts)}<Glossary {texts} {anchor} />{/snippet}
    </Lazy>
  {:else if page === "recipes"}
    <Lazy load={loadRecipes}>
      {#snippet children([{ default: Recipes }, texts])}<Recipes {texts} {anchor} />{/snippet}
    </Lazy>
  {:else if page === "misconceptions"}
    <LazyComponent load={() => import("./Misconceptions.svelte")} {anchor} />
  {:else if page === "rules"}
    <LazyComponent load={() => import("./Rules.svelte")} />
  {:else if page === "index"}
    <Index />
  {/if}
</div>
