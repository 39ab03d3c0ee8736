<!-- Rows of cards, each under its heading. -->
<script lang="ts">
  import type { ComponentProps } from "svelte";

  import type { CardRow } from "../../course/stories/cards";
  import StoryCard from "../../course/stories/StoryCard.svelte";
  import { currentLanguage } from "../../i18n/t.svelte";

  type Props = Omit<ComponentProps<typeof StoryCard>, "card"> & {
    rows: readonly CardRow[];
  };
  let { rows, ...options }: Props = $props();
</script>

<div>
  {#each rows as row (row)}
    <h2 class="title">{row.title[currentLanguage()]}</h2>
    <ul class={["plain-list", { five: row.cards.length === 5 }]}>
      {#each row.cards as card (card)}
        <li><StoryCard {card} {...options} /></li>
      {/each}
    </ul>
  {/each}
</div>

<style>
  div {
    container-type: inline-size;
  }

  .title {
    margin-block: 1.375rem 0.5625rem;
    font-size: 1.1875rem;
    font-weight: 750;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 1rem;
  }

  /* A fifth card would stand alone in a second line. */
  @container (width >= 71em) {
    .five {
      grid-template-columns: repeat(5, minmax(0, 1fr));
    }
  }

  @container (width < 52em) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }

  @container (width < 28em) {
    ul {
      gap: 0.625rem 0.5rem;
    }
  }
</style>
