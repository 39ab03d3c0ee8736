<!-- A code block with highlighted comments and a copy button. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { type CopyOutcome, copyOrSelect } from "./copy";

  let { name, code, wraps = false }: { name: string; code: string; wraps?: boolean } = $props();

  let lines: HTMLElement;
  let last = $state.raw<{ code: string; outcome: CopyOutcome } | null>(null);
  const copy = async (): Promise<void> => {
    last = { code, outcome: await copyOrSelect(code, lines) };
  };
</script>

<figure class="boxed">
  <figcaption class="flex-row">
    <span class="muted">{name}</span>
    <button class="button" aria-live="polite" onclick={copy}>
      {t(`ref.${last?.code === code ? last.outcome : "copy"}`)}
    </button>
  </figcaption>
  <pre
    class={["mono", { wraps }]}
    lang="en"
    bind:this={lines}
  >{#each code.split("\n") as line, row (row)}<span
        class="line"
        style:--indent="{line.search(/\S|$/) + 2}ch"
        >{#each line.split(/((?:#|\/\/) .*)/) as piece, n (n)}<span class={{ "text-ok": n % 2 === 1 }}
            >{piece}</span
          >{/each}</span
      >{/each}</pre>
</figure>

<style>
  figure {
    min-width: 0;
    background: var(--raised);
  }
  figcaption {
    justify-content: space-between;
    padding: 0.5rem 0.5rem 0 0.875rem;
    font-size: var(--t-14);
  }
  pre {
    padding: 0.5rem 0.875rem 0.875rem;
    line-height: 1.55;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  /* A line that is too long continues further indented than it began. */
  .line {
    display: block;
    min-height: 1.55em;
    padding-inline-start: var(--indent);
    text-indent: calc(-1 * var(--indent));
  }
  .wraps .line {
    padding: 0;
    text-indent: 0;
    word-break: break-all;
  }
</style>
