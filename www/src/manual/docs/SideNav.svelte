<!-- A column of links beside the text. In a narrower window, it is a menu above the text. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import Icon from "../../ui/Icon.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";

  type Props = { name: "contents" | "outline"; label: string; children: Snippet };
  let { name, label, children }: Props = $props();

  /** manual.css has the same widths. */
  const COLUMN_FROM = { contents: "60em", outline: "76em" };
  const isColumn = $derived(new MediaQuery(`(min-width: ${COLUMN_FROM[name]})`));

  let isOpen = $state(false);
  let nav: HTMLElement;
  let button = $state<HTMLElement>();

  function closeIfLeft({ type, target }: Event): void {
    if (!(target instanceof Element)) return;
    if (!nav.contains(target) || (type === "click" && target.closest("a"))) isOpen = false;
  }

  function onkeydown({ key }: KeyboardEvent): void {
    if (key !== "Escape" || !isOpen) return;
    isOpen = false;
    button?.focus();
  }
</script>

<svelte:window onclick={closeIfLeft} onfocusin={closeIfLeft} {onkeydown} />

<nav
  class={[`manual-side manual-${name}`, { "manual-menu": !isColumn.current }]}
  aria-label={label}
  bind:this={nav}
  {@attach !isColumn.current && markAncestor(".manual", "menu")}
>
  {#if !isColumn.current}
    <button
      class="button quiet"
      aria-expanded={isOpen}
      onclick={() => (isOpen = !isOpen)}
      bind:this={button}
    >
      {label}<Icon name="down" size={16} />
    </button>
  {:else if name === "outline"}
    <p>{label}</p>
  {/if}
  <div hidden={!isColumn.current && !isOpen}>{@render children()}</div>
</nav>
