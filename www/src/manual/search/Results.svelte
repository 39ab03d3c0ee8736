<!-- The results of a search, or suggestions if there are none. -->
<script lang="ts">
  import BugLabel from "../../lab/bugs/BugLabel.svelte";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { quoteOf, splitMatches } from "./excerpt";
  import { search } from "./search";
  import type { SearchDocument } from "./search-document";
  import type { SearchIndex } from "./search-index";
  import { suggest } from "./suggest";

  type Props = {
    index: SearchIndex;
    query: string;
    onsearch: (query: string) => void;
    onstatus: (status: string) => void;
  };
  let { index, query, onsearch, onstatus }: Props = $props();

  const PAGE_SIZE = 15;

  const language = $derived(currentLanguage());
  const results = $derived(search(index, query));
  const count = $derived(results.documents.length);
  /** The query whose results are all shown. */
  let expanded = $state<string>();
  const shown = $derived(results.documents.slice(0, expanded === query ? count : PAGE_SIZE));

  $effect(() => {
    if (count === 0) onstatus(t("search.none", { count }));
    else onstatus(t("search.count", { count }));
  });

  /** A step, a screen or a section is shown under the title of its lesson, story or page. */
  function titleOf({ title, parent }: SearchDocument): string {
    const titles = [parent?.[language], title[language]];
    return [...new Set(titles)].filter(Boolean).join(" › ");
  }
</script>

{#snippet marked(text: string)}
  {#each splitMatches(text, results.terms) as part, at (at)}
    {#if at % 2 === 1}
      <mark>
        {part}
      </mark>
    {:else}
      {part}
    {/if}
  {/each}
{/snippet}

{#if !index.hasManual}<p class="muted">{t("search.noManual")}</p>{/if}
{#if count === 0}
  <section class="ref-card">
    <h2>{t("search.suggestions")}</h2>
    <div class="suggestions">
      {#each suggest(index, query, language) as term (term)}
        <button class="button" onclick={() => onsearch(term)}>{term}</button>
      {/each}
    </div>
  </section>
{:else}
  {#if results.unknownWords.length > 0}
    <p class="unknown muted">{t("search.unknown", { words: results.unknownWords.join(", ") })}</p>
  {/if}
  <ol class="ref-card" aria-label={t("search.results")}>
    {#each shown as item (item.route)}
      {const quote = $derived(quoteOf(item, language, results.terms))}
      <li>
        <span class="kind muted">{t(`search.kind.${item.kind}`)}</span>
        <div>
          <a href={quote.route}>{@render marked(titleOf(item))}</a>
          {#if item.bug}<BugLabel bug={item.bug} />{/if}
          <p>{@render marked(quote.text)}</p>
        </div>
      </li>
    {/each}
  </ol>
  {#if shown.length < count}
    <p>
      <button class="button" onclick={() => (expanded = query)}>
        {t("search.all", { count })}
      </button>
    </p>
  {/if}
{/if}

<style>
  .unknown {
    overflow-wrap: anywhere;
  }
  ol {
    max-width: 58rem;
    padding-block: 0.375rem;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 8.5rem minmax(0, 1fr);
    align-items: baseline;
    padding-block: 0.75rem;
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  .kind {
    font-size: var(--t-13);
    font-weight: 650;
  }
  a {
    margin-inline-end: 0.25rem;
    font-weight: 650;
  }
  li p {
    margin-top: 0.125rem;
    font-size: var(--t-14);
  }
  mark {
    background: var(--groove);
    color: inherit;
    font-weight: 750;
  }
  a mark {
    background: none;
  }
  .suggestions {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
  }

  @media (width < 45em) {
    li {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
