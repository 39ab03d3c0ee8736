<!-- The listings behind "Show the rule", with the lines that ran last. -->
<script lang="ts">
  import { tick, untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import type { ListingName } from "../../lab/rules/listings";
  import Rule from "../../lab/rules/Rule.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import Paragraphs from "./Paragraphs.svelte";

  type Props = {
    lab: LabView;
    names: readonly ListingName[];
    since: number | undefined;
    /** Explains the names in the listings. */
    note: string | undefined;
    /** True on a phone or a projector, where only the highlighted line fits on the screen. */
    foldable: boolean;
    /** Whether the parent scrolls to keep the highlighted line in view. */
    follows: boolean;
    isUnfolded: boolean;
  };
  let { lab, names, since, note, foldable, follows, isUnfolded }: Props = $props();

  let isOpen = $derived(isUnfolded);
  let card = $state<HTMLElement>();
  let size = $state.raw<DOMRectReadOnly>();

  async function toggle(): Promise<void> {
    isOpen = !isOpen;
    await tick();
    card?.scrollIntoView({ block: "nearest" });
    revealLine();
  }

  /** `scrollIntoView` would also move the page, and the picture with it. */
  function revealLine(): void {
    const column = card?.parentElement;
    const line = [...(card?.querySelectorAll("[aria-current]") ?? [])].at(-1);
    if (!follows || !column || !line) return;
    const outer = column.getBoundingClientRect();
    const inner = line.getBoundingClientRect();
    column.scrollTop += Math.min(
      inner.top - outer.top,
      Math.max(0, Math.ceil(inner.bottom - outer.bottom)),
    );
  }

  $effect(() => {
    void [lab.position, names, size];
    untrack(revealLine);
  });
</script>

<div class={["boxed", { foldable }]} bind:this={card} bind:contentRect={size}>
  {#if foldable}
    <button
      class="button quiet icon"
      aria-label={t("rules.whole")}
      aria-expanded={isOpen}
      data-whole-rule
      onclick={toggle}
      {@attach isOpen && markAncestor(".lesson", "whole-rule")}
    >
      <Icon name="forward" size={16} />
    </button>
  {/if}
  <Rule {lab} {names} {since} folded={foldable && !isOpen} />
  {#if note && (isOpen || !foldable)}<Paragraphs text={note} />{/if}
</div>

<style>
  div {
    flex: none;
    padding: 0.375rem 0.625rem;
    font-size: var(--t-13);
  }

  .foldable {
    position: relative;
    padding: 0.25rem 0.375rem;
  }

  .foldable :global([data-listing] > p:first-child) {
    padding-inline-end: 2rem;
  }

  button {
    position: absolute;
    top: -0.5rem;
    right: -0.25rem;
    background: none;
    rotate: 90deg;
  }

  [aria-expanded="true"] {
    rotate: -90deg;
  }
</style>
