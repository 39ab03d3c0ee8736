<!-- The real API call of a step, in zkCli, Java and Python. -->
<script module lang="ts">
  import { readText, writeText } from "../../engine/model/storage/browser-storage";

  const STORAGE_KEY = "zablab.api";

  /** The user's choice applies to all steps and lessons. */
  let language = $state(readText("browser", STORAGE_KEY));

  function choose(chosen: string): void {
    language = chosen;
    writeText("browser", STORAGE_KEY, chosen);
  }
</script>

<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import CodeBlock from "./CodeBlock.svelte";
  import { loadSnippet } from "./snippets";

  let { name }: { name: string } = $props();

  const panelId = $props.id();
</script>

{#key name}
  <Lazy load={() => loadSnippet(name)}>
    {#snippet children(snippets)}
      {const shown = $derived(snippets.find((one) => one.language === language) ?? snippets[0])}
      {#if shown}
        <div class="boxed" {@attach markAncestor(".aside", "snippet")}>
          <div class="tabs">
            <Tabs
              label={t("lesson.code")}
              variant="segment"
              tabs={snippets.map((one) => ({ id: one.language, label: one.language }))}
              selected={shown.language}
              onselect={choose}
              {panelId}
            />
          </div>
          <div id={panelId} role="tabpanel" aria-label={shown.language}>
            <CodeBlock code={shown.code} />
          </div>
        </div>
      {/if}
    {/snippet}
  </Lazy>
{/key}

<style>
  .tabs {
    display: flex;
    /* The box grows to the left with longer code, so the tabs stay under the pointer. */
    justify-content: end;
    padding: 0.375rem 0.375rem 0;
  }
</style>
