<!-- Inline lesson text: code, bold terms and links. Host names and zxids are bold as well.
  A string is an author's Markdown. A text that can quote the user must be a list of parts. -->
<script lang="ts">
  import { isEmphasized, type RichPart } from "../../i18n/parts";

  let { text }: { text: string | readonly RichPart[] } = $props();

  /** The capture group makes `split` keep the matches, at the odd indexes. */
  const MARKUP = /(`[^`]+`|\*\*.+?\*\*|\[[^\]]+\]\([^)\s]+\)|\b[SCAPL]\d\b|\b\d+:\d+\b)/;
  const ROUTES: Record<string, string> = {
    term: "#/learn/glossary/",
    lesson: "#/lesson/",
    scenario: "#/scenario/",
    challenge: "#/challenge/",
    page: "#/learn/",
    app: "#/",
  };

  function linkOf(markup: string): { label: string; href: string; term: string | undefined } {
    const [, label = "", scheme = "", rest = ""] = /^\[(.+)\]\((\w+):(.+)\)$/.exec(markup) ?? [];
    const href = (ROUTES[scheme] ?? "https:") + rest;
    return { label, href, term: scheme === "term" ? rest : undefined };
  }
</script>

{#snippet inline(source: string)}
  {#each source.split(MARKUP) as part, index (index)}
    {#if index % 2 === 0}
      {part}
    {:else if part.startsWith("`")}
      <code>{part.slice(1, -1)}</code>
    {:else if part.startsWith("**")}
      <strong>{@render inline(part.slice(2, -2))}</strong>
    {:else if part.startsWith("[")}
      {@const { label, href, term } = linkOf(part)}
      <a {href} data-term={term} target={href.startsWith("#") ? undefined : "_blank"}>
        {@render inline(label)}
      </a>
    {:else}
      <b>{part}</b>
    {/if}
  {/each}
{/snippet}

{#snippet typed(parts: readonly RichPart[], emphasizes: boolean)}
  {#each parts as part, index (index)}
    {#if typeof part === "string"}
      {part}
    {:else if "text" in part}
      {#if emphasizes && isEmphasized(part)}<b>{part.text}</b>{:else}{part.text}{/if}
    {:else if part.is === "code"}
      <code>{@render typed(part.parts, false)}</code>
    {:else}
      <strong>{@render typed(part.parts, true)}</strong>
    {/if}
  {/each}
{/snippet}

{#if typeof text === "string"}{@render inline(text)}{:else}{@render typed(text, true)}{/if}

<style>
  b {
    font-weight: max(650, var(--weight, 0));
    white-space: nowrap;
  }

  strong {
    color: var(--text);
  }

  code {
    overflow-wrap: anywhere;
  }

  [data-term] {
    color: inherit;
    text-decoration-style: dotted;
    text-underline-offset: 0.2em;
  }
</style>
