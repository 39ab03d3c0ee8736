<!-- A list from which one item is selected. It has one tab stop, and the arrow keys move in it. -->
<script lang="ts" generics="Item">
  import type { Snippet } from "svelte";

  import { moveFocus } from "./arrow-keys";
  import { reveal } from "./reveal";

  type Props = {
    items: Item[];
    selected: Item | null | undefined;
    label: Snippet<[Item]>;
    onselect: (item: Item) => Promise<void>;
    /** Follows a click or Enter, but not an arrow key. */
    onchoose: () => void;
  };
  let { items, selected, label, onselect, onchoose }: Props = $props();

  const tabStop = $derived(items.find((item) => item === selected) ?? items[0]);

  let list = $state<HTMLElement>();

  function onkeydown(event: KeyboardEvent): void {
    const item = items[Number(moveFocus(event, list)?.value)];
    if (item) void onselect(item);
  }
</script>

<ol bind:this={list} class="plain-list reader-scroll reader-choices">
  {#each items as item, index (item)}
    <li aria-current={item === selected || undefined} {@attach item === selected && reveal}>
      <button
        class="plain-button"
        value={index}
        tabindex={item === tabStop ? 0 : -1}
        onclick={() => onselect(item).then(onchoose)}
        {onkeydown}
      >
        {@render label(item)}
      </button>
    </li>
  {/each}
</ol>
