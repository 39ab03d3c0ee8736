<!-- The moments of a story. Only the current one has its text. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import RichText from "../../course/lesson/RichText.svelte";
  import type { MomentPlayer } from "../../course/story-player/moment-player.svelte";

  type Props = {
    player: MomentPlayer;
    /** Leaves out the other moments. */
    isCompact: boolean;
    /** True if the last moment answers a question. */
    hasAnswer: boolean;
  };
  let { player, isCompact, hasAnswer }: Props = $props();

  let list: HTMLElement;
  let height = $state(0);

  /** During the setup, a compact list names the first moment. */
  const listed = $derived(Math.max(0, player.index));
  const announced = $derived(player.shown?.text[currentLanguage()]);

  // Unlike `scrollIntoView`, this never scrolls the page around an embed.
  $effect(() => {
    const item = list.children[listed];
    if (!(item instanceof HTMLElement)) return;
    list.scrollTop = item.offsetTop - Math.max(0, height - item.offsetHeight) / 2;
  });
</script>

<ol
  class="plain-list"
  class:compact={isCompact}
  aria-label={t("story.moments")}
  bind:this={list}
  bind:clientHeight={height}
>
  {#each player.moments as moment, index (moment.text.key)}
    {@const { title } = moment.text[currentLanguage()]}
    {@const isCurrent = index === player.index}
    <li
      class:shown={moment === player.shown}
      class:target={index === player.target}
      hidden={isCompact && (index !== listed || player.hasDiverged)}
    >
      <button
        class="plain-button"
        aria-current={isCurrent ? "step" : undefined}
        onclick={() => player.goTo(index)}
      >
        <span class="number">{index + 1}{isCompact ? `/${player.moments.length}` : ""}</span>
        {title}
      </button>
      {#if isCurrent}
        <p class="text" data-moment={moment.text.key}>
          {#if hasAnswer && player.isFinished}<strong>{t("story.answer")}</strong>{/if}
          <RichText text={moment.text.parts[currentLanguage()]} />
        </p>
      {/if}
    </li>
  {/each}
</ol>
<p class="visually-hidden" role="status">
  {#if announced}{announced.title}. {announced.paragraphs.join(" ")}{/if}
</p>

<style>
  ol {
    position: relative;
    flex: 1;
    grid-area: moments;
    min-height: 0;
    margin-inline: -0.375rem;
    overflow-y: auto;
    scrollbar-width: thin;
  }

  li {
    border-radius: var(--r-l);
    color: var(--muted);
  }

  .shown {
    background: var(--spot);
  }

  .shown,
  .target,
  button:hover {
    color: var(--text);
  }

  button {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    width: 100%;
    min-height: 2.375rem;
    padding: 0.25rem 0.5rem;
    border-radius: inherit;
    outline-offset: -0.1875rem;
    color: inherit;
    font-size: max(0.9375rem, 0.9375em);
    font-weight: 700;
    line-height: 1.2;
    text-align: start;
    cursor: pointer;
  }

  .number {
    display: grid;
    flex: none;
    place-content: center;
    min-width: 1.625rem;
    height: 1.625rem;
    border: 1px solid;
    border-radius: 1rem;
    font-size: var(--t-13);
  }

  .shown .number {
    border-color: var(--ink-btn);
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }

  .target .number {
    box-shadow: 0 0 0 0.1875rem var(--spot);
  }

  .text {
    padding: 0 0.625rem 0.625rem 2.625rem;
    line-height: 1.4;
    overflow-wrap: anywhere;
  }

  .compact .number {
    padding-inline: 0.375rem;
  }

  .compact .text {
    padding: 0 0.5rem 0.375rem;
  }

  @media (width < 45em) {
    button {
      min-height: 2rem;
      padding-block: 0.125rem;
    }

    .number {
      height: 1.375rem;
    }

    .text {
      font-size: var(--t-14);
      line-height: 1.3;
    }
  }
</style>
