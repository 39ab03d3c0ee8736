<!-- The card of a story or textbook example: its picture, its title and its question. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { Card } from "./cards";
  import Cover from "./Cover.svelte";
  import { seenStories } from "./seen-stories";

  type Props = {
    card: Card;
    /** Puts a small picture beside the text. */
    small?: boolean;
    /** Makes the card a button instead of a link. */
    onchoose?: ((card: Card) => void) | undefined;
    /** Replaces the remark that the user has seen the story. */
    footer?: Snippet<[Card]> | undefined;
  };
  let { card, small = false, onchoose, footer }: Props = $props();

  const { title, note } = $derived(card[currentLanguage()]);
  const isSeen = $derived(seenStories().includes(card.scenario));

  /** Notes the card in the page's history entry, so that Back returns to it. */
  function rememberCard(): void {
    window.history.replaceState(card.route, "");
  }

  function focusIfRemembered(link: HTMLAnchorElement): void {
    if (window.history.state === link.hash) link.focus();
  }
</script>

{#snippet content()}
  <Cover scenario={card.scenario} />
  <span class="text">
    <b>{title}</b>
    <span class="note">{note}</span>
    {#if footer}
      {@render footer(card)}
    {:else if isSeen}
      <span class="note text-ok">{t("gallery.seen")}</span>
    {/if}
  </span>
{/snippet}

{#if onchoose}
  <button type="button" class={["card", { small }]} onclick={() => onchoose(card)}>
    {@render content()}
  </button>
{:else}
  <a
    class={["card", { small }]}
    href={card.route}
    onclick={rememberCard}
    {@attach focusIfRemembered}
  >
    {@render content()}
  </a>
{/if}

<style>
  .card {
    display: grid;
    align-content: start;
    width: 100%;
    height: 100%;
    padding: 0;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    box-shadow: 0 2px 0 var(--hair);
    color: inherit;
    font: inherit;
    line-height: 1.3;
    text-align: start;
    text-decoration: none;
    overflow: hidden;
    overflow-wrap: anywhere;
    cursor: pointer;
  }

  .card:hover {
    border-color: var(--line);
    box-shadow: 0 2px 0 var(--line);
  }

  .text {
    display: grid;
    gap: 0.1875rem;
    padding: 0.6875rem 0.875rem 0.8125rem;
  }

  b {
    font-size: var(--t-16);
  }

  .note {
    font-size: var(--t-14);
  }

  .small {
    grid-template-columns: 7.5rem minmax(0, 1fr);
    align-content: stretch;
    border-radius: var(--r-m);
    box-shadow: none;
  }

  .small > :global(svg) {
    height: 100%;
  }

  .small .text {
    align-content: center;
    gap: 0.0625rem;
    padding: 0.375rem 0.625rem;
  }

  .small b {
    font-size: var(--t-14);
  }

  .small .note {
    font-size: var(--t-13);
  }

  @media (width < 30em) {
    .text {
      padding: 0.5rem 0.625rem 0.625rem;
    }

    b {
      font-size: var(--t-14);
    }

    .note {
      font-size: var(--t-13);
    }
  }
</style>
