<!-- Lines to be copied. Comments are set apart. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";

  let { name, code, wraps = false }: { name: string; code: string; wraps?: boolean } = $props();

  let lines: HTMLElement;
  let last = $state.raw<{ code: string; was: "copied" | "selected" } | null>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      last = { code, was: "copied" };
    } catch {
      // A page without HTTPS has no clipboard.
      getSelection()?.selectAllChildren(lines);
      last = { code, was: "selected" };
    }
  };
</script>

<figure>
  <figcaption>
    <span class="muted">{name}</span>
    <button class="button" aria-live="polite" onclick={copy}>{t(`ref.${last?.code === code ? last.was : "copy"}`)}</button>
  </figcaption>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keys) -->
  <pre class="mono" class:wraps lang="en" tabindex="0" bind:this={lines}>{#each code.split(/((?:#|\/\/) .*)/) as piece, n (n)}<span class:comment={n % 2 === 1}>{piece}</span>{/each}</pre>
</figure>

<style>
  figure { min-width: 0; border: 1px solid var(--hair); border-radius: var(--r-m); background: var(--raised); }
  figcaption { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; padding: 8px 8px 0 14px; font-size: var(--t-14); }
  pre { padding: 8px 14px 14px; line-height: 1.55; overflow-x: auto; }
  .wraps { white-space: pre-wrap; word-break: break-all; }
  .comment { color: var(--ok); }
</style>
