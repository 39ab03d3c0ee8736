<!-- The tables, lists, notes and code blocks of a passage. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { epochLook } from "../../stage/pieces/epoch-colors";
  import CodeBlock from "./CodeBlock.svelte";
  import RichText from "./RichText.svelte";
  import type { Block } from "./parse-text";

  type Props = {
    blocks: readonly Block[];
    fill: (text: string) => string;
    /** True if the notes are open at first. */
    isUnfolded?: boolean;
  };
  let { blocks, fill, isUnfolded = false }: Props = $props();

  /** A cell such as `[A:1] [B:2]` is drawn as a log, with the colors of epochs. */
  const LOG_ENTRY = /\[([\w-]+):([1-6])\]/g;
</script>

{#each blocks as block (block)}
  {#if block.is === "code"}
    <figure class="boxed">
      {#if block.title}<figcaption class="mono muted">{block.title}</figcaption>{/if}
      <CodeBlock code={fill(block.code)} />
    </figure>
  {:else if block.is === "note"}
    <details class="muted" open={isUnfolded}>
      <summary>{t("lesson.note")}</summary>
      <p><RichText text={fill(block.text)} /></p>
    </details>
  {:else if block.is === "list"}
    <ul class="boxed">
      {#each block.items as item, index (index)}
        <li><RichText text={fill(item)} /></li>
      {/each}
    </ul>
  {:else}
    {const [head = [], ...rows] = $derived(block.rows)}
    <table class="boxed">
      <thead>
        <tr>
          {#each head as cell, index (index)}
            {#if cell}
              <th class="muted" scope="col"><RichText text={fill(cell)} /></th>
            {:else}
              <td></td>
            {/if}
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as [first = "", ...cells], row (row)}
          <tr>
            <th scope="row"><RichText text={fill(first)} /></th>
            {#each cells as cell, index (index)}
              <td class={{ log: cell.search(LOG_ENTRY) >= 0 }}>
                {#each cell.matchAll(LOG_ENTRY) as [entry, value, term] (entry)}
                  {const color = $derived(epochLook(Number(term)).fill)}
                  <span class="entry" style:background="var(--{color})">{value} ({term})</span>
                {:else}
                  <RichText text={fill(cell)} />
                {/each}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
{/each}

<style>
  details {
    font-size: var(--t-14);
  }

  summary {
    padding-block: calc((var(--control) - 1em * var(--line-height)) / 2);
    font-weight: 650;
    cursor: pointer;
  }

  figcaption {
    padding: 0.5rem 0.875rem 0;
    font-size: var(--t-13);
  }

  ul {
    display: grid;
    gap: 0.5em;
    padding: 0.875em 1em 0.875em 2em;
  }

  table {
    width: 100%;
    border-spacing: 0;
    line-height: 1.35;
  }

  th,
  td {
    padding: 0.5em 0.625em;
    text-align: start;
    vertical-align: top;
  }

  thead th {
    min-width: 3.25em;
    font-size: max(0.75rem, 0.875em);
    font-weight: 600;
  }

  tbody :is(th, td) {
    border-top: 1px solid var(--hair);
  }

  .entry {
    display: inline-block;
    margin: 0.125em;
    padding: 0.25em 0.5em;
    border: 1px solid;
    border-radius: 0.4em;
    color: var(--cell-ink);
    font-weight: 700;
    white-space: nowrap;
  }

  @media (width >= 45em) {
    .log {
      white-space: nowrap;
    }
  }

  tbody th {
    font-weight: 650;
  }

  @media (width < 45em) {
    th,
    td {
      padding: 0.375em;
    }

    table {
      font-size: var(--t-13);
    }
  }
</style>
