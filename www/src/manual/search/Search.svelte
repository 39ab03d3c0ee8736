<!-- The search field, and the results of its query. -->
<script lang="ts">
  import { shorten } from "../../engine/model/shorten";
  import { onMount } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import { QUERY_LENGTH_MAX } from "../../ui/navigation";
  import { preloadIndex } from "./preload";

  const parameters = () => new URLSearchParams(/\?.*/.exec(window.location.hash)?.[0]);
  const queryInUrl = (): string => shorten(parameters().get("q") ?? "", QUERY_LENGTH_MAX);

  let query = $state(queryInUrl());
  let status = $state("");
  let input: HTMLInputElement;
  const isSearching = $derived(query.trim() !== "");

  const loadSearch = () =>
    Promise.all([
      import("./Results.svelte"),
      import("./search-index").then(({ loadIndex }) => loadIndex()),
    ]);

  /** Keeps the query in the URL, so that Back returns to the results. */
  function setQuery(text: string): void {
    query = text;
    const next = parameters();
    if (text) next.set("q", text);
    else next.delete("q");
    const [path = ""] = window.location.hash.split("?");
    window.history.replaceState(null, "", [path, next.toString()].filter(Boolean).join("?"));
  }

  function searchFor(term: string): void {
    setQuery(term);
    input.focus();
  }

  onMount(() => {
    if (!query) input.focus();
  });
</script>

<svelte:window onhashchange={() => (query = queryInUrl())} />

<div class="flex-row" role="search">
  <label>
    <Icon name="search" />
    <input
      class="input"
      type="search"
      enterkeyhint="search"
      autocapitalize="off"
      spellcheck="false"
      maxlength={QUERY_LENGTH_MAX}
      aria-label={t("search.label")}
      placeholder={t("search.placeholder")}
      onfocus={preloadIndex}
      bind:this={input}
      bind:value={() => query, setQuery}
    />
  </label>
  <span class="muted" role="status">{isSearching ? status || t("search.loading") : ""}</span>
</div>
{#if isSearching}
  <Lazy load={loadSearch}>
    {#snippet children([{ default: Results }, index])}
      <Results {index} {query} onsearch={searchFor} onstatus={(text) => (status = text)} />
    {/snippet}
  </Lazy>
{/if}

<style>
  div {
    gap: 0.25rem 1rem;
  }
  label {
    position: relative;
    display: flex;
    flex: 0 1 34rem;
    align-items: center;
  }
  label :global(svg) {
    position: absolute;
    inset-inline-start: 0.75rem;
    color: var(--muted);
  }
  input {
    height: 2.75rem;
    padding-inline-start: 2.5rem;
    font-size: var(--t-16);
  }
</style>
