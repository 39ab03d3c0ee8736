<!-- Renders Markdown. Whatever is not supported appears as it was typed. -->
<script lang="ts">
  import type { MarkedToken, Token } from "marked";

  import Figure from "./Figure.svelte";
  import { figureAt } from "./figures";
  import { isSafeLink, parseMarkdown } from "./markdown";

  let { text }: { text: string } = $props();

  const DEPTH_MAX = 12;
  const TAGS = {
    paragraph: "p",
    heading: "h3",
    blockquote: "blockquote",
    strong: "strong",
    em: "em",
    del: "del",
  };

  const parsed = $derived(parseMarkdown(text));

  const isWrapper = (token: MarkedToken): token is MarkedToken & { type: keyof typeof TAGS } =>
    token.type in TAGS;
</script>

{#snippet content(tokens: Token[], depth: number)}
  {#each tokens as MarkedToken[] as token, index (index)}
    {const figure = $derived(token.type === "image" && figureAt(token.href))}
    {#if depth > DEPTH_MAX}
      {token.raw}
    {:else if isWrapper(token)}
      <svelte:element this={TAGS[token.type]}>
        {@render content(token.tokens, depth + 1)}
      </svelte:element>
    {:else if token.type === "list"}
      <svelte:element
        this={token.ordered ? "ol" : "ul"}
        start={token.ordered ? Number(token.start) : undefined}
      >
        {#each token.items as item, at (at)}
          <li>
            {@render content(item.tokens, depth + 1)}
          </li>
        {/each}
      </svelte:element>
    {:else if token.type === "table"}
      <table>
        <tbody>
          {#each [token.header, ...token.rows] as cells, row (row)}
            <tr>
              {#each cells as cell, column (column)}
                <svelte:element
                  this={cell.header && cell.text ? "th" : "td"}
                  style:text-align={cell.align}
                >
                  {@render content(cell.tokens, depth + 1)}
                </svelte:element>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {:else if token.type === "link" && isSafeLink(token.href)}
      <a href={token.href} target="_blank" rel="noopener noreferrer">
        {@render content(token.tokens, depth + 1)}
      </a>
    {:else if token.type === "image" && figure}
      <Figure name={figure} caption={token.text} />
    {:else if token.type === "code"}
      <pre><code>{token.text}</code></pre>
    {:else if token.type === "codespan"}
      <code>{token.text}</code>
    {:else if token.type === "br"}
      <br />
    {:else if token.type === "hr"}
      <hr />
    {:else if token.type === "text" && token.tokens}
      {@render content(token.tokens, depth + 1)}
    {:else}
      {token.type === "escape" ? token.text : token.raw}
    {/if}
  {/each}
{/snippet}

<div class="slide-text" dir="auto">
  {#if parsed}{@render content(parsed, 0)}{:else}<p class="slide-plain">{text}</p>{/if}
</div>
