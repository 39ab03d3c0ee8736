<!-- The card of the story that covers the whole protocol. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { seenStories } from "./seen-stories";
  import type { Card } from "./cards";
  import Cover from "./Cover.svelte";

  /** With an `action` for its button, it is the main link of the course. */
  type Props = { card: Card; href?: string; action?: string };
  let { card, href = card.route, action }: Props = $props();

  const COVER_COUNT = 4;

  const { title, note } = $derived(card[currentLanguage()]);
  const isSeen = $derived(seenStories().includes(card.scenario));
  const label = $derived(action ?? t(isSeen ? "gallery.watchAgain" : "gallery.watch"));
</script>

<a {href} data-continue={action !== undefined || undefined}>
  <div>
    <h2>{title}</h2>
    <p>{note}</p>
  </div>
  <div class="covers">
    {#each { length: COVER_COUNT }, index}
      <div>
        <Cover scenario={card.scenario} {index} />
      </div>
    {/each}
  </div>
  <span class="button large">{label}<Icon name="arrow" /></span>
</a>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 56% auto;
    align-items: center;
    gap: 0.75rem 1.375rem;
    padding: 1.125rem 1.5rem;
    border: 1px solid var(--edge);
    border-radius: var(--r-l);
    /* The inverted colors would glare in the dark theme. */
    background: var(--if-light, var(--ink-btn)) var(--if-dark, var(--groove));
    color: var(--if-light, var(--ink-btn-text)) var(--if-dark, var(--text));
    text-decoration: none;
  }

  h2 {
    font-size: var(--t-24);
    font-weight: 750;
  }

  a:hover h2 {
    text-decoration: underline;
  }

  .covers {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 0.4375rem;
  }

  .covers div {
    border-radius: var(--r-m);
    overflow: hidden;
  }

  .button {
    color: var(--text);
  }

  @media (width < 70em) {
    a {
      grid-template-columns: minmax(0, 1fr) auto;
    }

    .covers {
      grid-area: 2 / span 2;
    }
  }

  @media (width < 36em) {
    a {
      column-gap: 0.5rem;
      padding: 0.875rem;
      font-size: var(--t-14);
    }

    h2 {
      font-size: var(--t-20);
    }

    .covers {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
