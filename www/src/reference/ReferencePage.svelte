<!-- The pages that go with the course. -->
<script lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";
  import Glossary from "./Glossary.svelte";
  import Handout from "./Handout.svelte";
  import Index from "./Index.svelte";
  import "./reference.css";
  import Scenarios from "./Scenarios.svelte";
  import Teach from "./Teach.svelte";
  import { textsOf } from "./texts";

  let { page }: { page: "scenarios" | "glossary" | "index" | "recipes" | "teach" | "handout" } = $props();
</script>

{#await loadBundles("reference", "protocol", "pieces") then}
  <div class="ref" data-page={page}>
    <header>
      <h1>{t(`ref.${page}`)}</h1>
      <p class="muted">{t(`ref.${page}.about`)}</p>
    </header>
    {#if page === "scenarios"}
      {#await textsOf(page) then texts}<Scenarios {texts} />{/await}
    {:else if page === "glossary"}
      {#await textsOf(page) then texts}<Glossary {texts} />{/await}
    {:else if page === "recipes"}
      {#await Promise.all([import("./Recipes.svelte"), textsOf(page)]) then [{ default: Recipes }, texts]}<Recipes {texts} />{/await}
    {:else if page === "index"}
      <Index />
    {:else if page === "teach"}
      <Teach />
    {:else}
      <Handout />
    {/if}
  </div>
{/await}
