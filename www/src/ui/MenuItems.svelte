<!-- The entries of a menu. Place them in an element with the role "menu". -->
<script lang="ts">
  import { flushSync } from "svelte";

  import Icon from "./Icon.svelte";
  import type { MenuEntry, MenuItem } from "./menu";

  let { items, onclose }: { items: readonly MenuEntry[]; onclose: () => void } = $props();

  function choose({ onselect }: MenuItem): void {
    // Close first: a dialog that the item opens then returns the focus to the menu's button.
    flushSync(onclose);
    onselect?.();
  }
</script>

{#snippet content(item: MenuItem)}
  {#if item.checked !== undefined}
    <span class={{ unchecked: !item.checked }}><Icon name="check" size={14} /></span>
  {:else if item.icon}
    <Icon name={item.icon} />
  {/if}
  <span class="label">
    {item.label}{#if item.hint}<small>{item.hint}</small>{/if}
  </span>
  {#if item.key}<kbd aria-hidden="true">{item.key}</kbd>{/if}
{/snippet}

{#each items as item, index (index)}
  {#if item === "separator"}
    <hr />
  {:else if "heading" in item}
    <div class="heading" role="presentation">{item.heading}</div>
  {:else if item.href}
    <a role="menuitem" href={item.href} onclick={() => setTimeout(choose, 0, item)}>
      {@render content(item)}
    </a>
  {:else}
    <button
      role={item.checked === undefined ? "menuitem" : "menuitemradio"}
      aria-checked={item.checked}
      onclick={() => choose(item)}
    >
      {@render content(item)}
    </button>
  {/if}
{/each}

<style>
  .label {
    flex: 1;
  }

  .unchecked {
    visibility: hidden;
  }

  .heading {
    padding: 0.375rem 0.625rem 0.125rem;
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 600;
  }

  @media (pointer: coarse) {
    kbd {
      display: none;
    }
  }
</style>
