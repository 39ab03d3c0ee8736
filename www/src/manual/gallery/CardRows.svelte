<!-- Rows of cards, each of which opens a scenario. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { seenStories } from "../../course/stories/seen-stories";
  import type { CardRow } from "./cards";
  import Cover from "./Cover.svelte";

  let { rows }: { rows: CardRow[] } = $props();

  const seen = seenStories();

  // Drawing everything at once would delay the first click. Each frame adds one row of cards, and
  // the pictures of the row before it.
  let drawnCount = $state(0);
  $effect(() => {
    if (drawnCount >= rows.length) return undefined;
    const frame = requestAnimationFrame(() => (drawnCount += 1));
    return () => cancelAnimationFrame(frame);
  });

  /** Notes the card in the gallery's history entry, so that Back returns to it. */
  function rememberCard(route: string): void {
    window.history.replaceState(route, "");
  }

  function focusIfRemembered(link: HTMLAnchorElement): void {
    if (window.history.state === link.hash) link.focus();
  }
</script>

{#each rows.slice(0, drawnCount + 1) as row, index (row)}
  <h2>{row.title[currentLanguage()]}</h2>
  <ul class="plain-list" class:five={row.cards.length === 5}>
    {#each row.cards as card (card)}
      {@const { title, note, covers } = card[currentLanguage()]}
      <li>
        <a href={card.route} onclick={() => rememberCard(card.route)} {@attach focusIfRemembered}>
          <Cover marks={index < drawnCount ? (covers[0] ?? []) : []} />
          <b>{title}</b>
          <small class="muted">
            {note}
            {#if seen.includes(card.scenario)}· <span class="text-ok">
                {t("gallery.seen")}
              </span>{/if}
          </small>
        </a>
      </li>
    {/each}
  </ul>
{/each}

<style>
  h2 {
    margin-block: 1.375rem 0.5625rem;
    font-size: 1.1875rem;
    font-weight: 750;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 1rem;
  }

  a {
    display: grid;
    align-content: start;
    height: 100%;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    box-shadow: 0 2px 0 var(--hair);
    color: inherit;
    line-height: 1.3;
    text-decoration: none;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  a:hover {
    border-color: var(--line);
    box-shadow: 0 2px 0 var(--line);
  }

  b {
    padding: 0.6875rem 0.875rem 0.125rem;
    font-size: var(--t-16);
  }

  small {
    padding: 0 0.875rem 0.8125rem;
    font-size: var(--t-13);
  }

  /* A fifth card would stand alone in a second line. */
  @media (width >= 75em) {
    .five {
      grid-template-columns: repeat(5, minmax(0, 1fr));
    }
  }

  @media (width < 60em) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }

  @media (width < 30em) {
    ul {
      gap: 0.625rem 0.5rem;
    }

    b {
      padding: 0.5rem 0.625rem 0.125rem;
      font-size: var(--t-14);
    }

    small {
      padding: 0 0.625rem 0.625rem;
    }
  }
</style>
