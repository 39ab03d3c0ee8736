<!-- A tab list with one tab stop. The parent renders the panel, with the id `panelId` and the role "tabpanel". -->
<script lang="ts" generics="Id extends string">
  type Props = {
    label: string;
    tabs: readonly { id: Id; label: string; count?: number }[];
    /** Null while the panel is folded. */
    selected: Id | null;
    /** Also called for a click on the selected tab. */
    onselect: (id: Id) => void;
    panelId?: string;
    variant?: "underline" | "segment";
  };
  let { label, tabs, selected, onselect, panelId, variant = "underline" }: Props = $props();

  const buttons: HTMLButtonElement[] = $state([]);

  function onkeydown(event: KeyboardEvent, index: number): void {
    const targets: Record<string, number> = {
      ArrowRight: index + 1,
      ArrowLeft: index - 1,
      Home: 0,
      End: -1,
    };
    const target = targets[event.key];
    if (target === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = (target + tabs.length) % tabs.length;
    buttons[next]?.focus();
    const tab = tabs[next];
    if (tab && tab.id !== selected) onselect(tab.id);
  }
</script>

<div class={variant} role="tablist" aria-label={label}>
  {#each tabs as tab, index (tab.id)}
    <button
      bind:this={buttons[index]}
      role="tab"
      aria-selected={tab.id === selected}
      aria-controls={tab.id === selected ? panelId : undefined}
      tabindex={tab.id === (selected ?? tabs[0]?.id) ? 0 : -1}
      onclick={() => onselect(tab.id)}
      onkeydown={(event) => onkeydown(event, index)}
    >
      {tab.label}
      {#if tab.count}<span class="count">{tab.count}</span>{/if}
    </button>
  {/each}
</div>

<style>
  .underline {
    display: flex;
    flex: none;
    height: 2.875rem;
    padding: 0 0.5rem;
    border-bottom: 1px solid var(--hair);
  }

  .underline button {
    position: relative;
    display: flex;
    flex: 1 1 auto;
    max-width: 6rem;
    align-items: center;
    justify-content: center;
    gap: 0.25rem;
    padding: 0 0.125rem;
    border: 0;
    background: none;
    color: var(--muted);
    font-size: var(--t-14);
    font-weight: 600;
    white-space: nowrap;
    outline-offset: -0.25rem;
    cursor: pointer;
  }

  .underline button:hover,
  .underline [aria-selected="true"] {
    color: var(--text);
  }

  .underline [aria-selected="true"]::after {
    content: "";
    position: absolute;
    inset: auto 0.125rem -1px;
    height: 0.1875rem;
    background: var(--text);
  }

  .count {
    min-width: 1.125rem;
    padding: 0 0.25rem;
    border-radius: 0.5625rem;
    background: var(--danger);
    color: var(--surface);
    font-size: var(--t-12);
    line-height: 1.125rem;
  }

  @media (width < 45em) {
    .underline button {
      max-width: none;
    }
  }
</style>
