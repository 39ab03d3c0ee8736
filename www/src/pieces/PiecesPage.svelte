<!-- The legend, for people: what each piece of the lab is called, and what it means. -->
<script lang="ts">
  import type { TimelineMark as AxisMark } from "../core/types";
  import { isKey, type Key, loadBundles, t } from "../i18n/t.svelte";
  import { type ActId, ACT_ICONS } from "../shell/acts";
  import { MARKS } from "../shell/axis-marks";
  import Icon from "../shell/Icon.svelte";
  import { AXIS, type Entry, LOG, MESSAGES, ON_AXIS, PAXOS, ROLES, SIGNS, VOTES, WALLS } from "./legend";
  import type { Box } from "./marks";
  import Piece from "./Piece.svelte";
  import { estimate, measureWith, type Measure } from "./text";
  import { token } from "./token";

  let root = $state.raw<HTMLElement>();
  const measure: Measure = $derived(root ? measureWith(getComputedStyle(root).fontFamily) : estimate);

  const GROUPS = ["servers", "signs", "messages", "log", "votes", "time", "faults", "paxos"] as const;
  const ACTS = ["crash", "start", "cut", "hold", "release", "drop", "deliver"] as const satisfies readonly ActId[];
  /** The room for a picture. */
  const ROOM = { width: 84, height: 64 };
  const TOKEN: Box = { x: -20, y: -20, width: 40, height: 40 };

  const fits = ({ width, height }: Box): number => Math.min(1, ROOM.width / width, ROOM.height / height);
  const text = (key: string): string => (isKey(key) ? t(key) : key);
  const go = (group: string): void => {
    const heading = document.getElementById(`group-${group}`);
    heading?.scrollIntoView();
    heading?.focus({ preventScroll: true });
  };
</script>

{#snippet means(name: string, what: string, picture: import("svelte").Snippet)}
  <div class="entry">
    <dt><span class="picture">{@render picture()}</span><span class="name">{name}</span></dt>
    <dd>{what}</dd>
  </div>
{/snippet}

{#snippet pieces(entries: readonly Entry[])}
  <dl>
    {#each entries as entry ("id" in entry ? entry.id : entry.kind)}
      {@const piece = "id" in entry ? entry.piece({ measure, t }) : { marks: token(entry.token).marks, box: TOKEN }}
      {#snippet picture()}<Piece {piece} scale={fits(piece.box)} />{/snippet}
      {#if "id" in entry}
        {@render means(text(`pieces.${entry.id}`), text(`pieces.${entry.id}.is`), picture)}
      {:else}
        {@render means(entry.kind, t("pieces.sentence", { text: text(`packet.${entry.kind}`) }), picture)}
      {/if}
    {/each}
  </dl>
{/snippet}

{#snippet onAxis(mark: AxisMark)}
  {#snippet picture()}
    <svg class="mark {mark}" viewBox="0 0 20 20" aria-hidden="true"><path d={MARKS[mark]} /></svg>
  {/snippet}
  {@render means(t(`pieces.mark.${mark}`), t(`pieces.mark.${mark}.is`), picture)}
{/snippet}

{#snippet act(id: ActId, what: Key)}
  {#snippet picture()}<Icon name={ACT_ICONS[id]} size={24} />{/snippet}
  {@render means(t(`act.${id}`), t("pieces.sentence", { text: t(what) }), picture)}
{/snippet}

{#await loadBundles("pieces") then}
  <main bind:this={root}>
    <header>
      <p><a href="#/lab">{t("pieces.back")}</a></p>
      <h1>{t("pieces.title")}</h1>
      <p class="lead">{t("pieces.lead")}</p>
      <nav aria-label={t("pieces.groups")}>
        {#each GROUPS as group (group)}
          <button type="button" class="button" onclick={() => go(group)}>{t(`pieces.group.${group}`)}</button>
        {/each}
      </nav>
    </header>
    {#each GROUPS as group (group)}
      <section aria-labelledby="group-{group}">
        <h2 id="group-{group}" tabindex="-1">{t(`pieces.group.${group}`)}</h2>
        {#if group === "servers"}{@render pieces(ROLES)}
        {:else if group === "signs"}{@render pieces(SIGNS)}
        {:else if group === "messages"}
          {#each MESSAGES as { id, entries } (id)}
            <h3>{text(`pieces.for.${id}`)}</h3>
            {@render pieces(entries)}
          {/each}
        {:else if group === "log"}{@render pieces(LOG)}
        {:else if group === "votes"}{@render pieces(VOTES)}
        {:else if group === "time"}
          <dl>{#each AXIS as mark (mark)}{@render onAxis(mark)}{/each}</dl>
          {@render pieces(ON_AXIS)}
        {:else if group === "faults"}
          <dl>{#each ACTS as id (id)}{@render act(id, `act.${id}.what`)}{/each}</dl>
          {@render pieces(WALLS)}
        {:else}{@render pieces(PAXOS)}{/if}
      </section>
    {/each}
  </main>
{/await}

<style>
  main {
    max-width: 78rem;
    min-height: 100%;
    margin: 0 auto;
    padding: 20px 30px 60px;
  }

  h1 {
    margin-top: 6px;
    font-size: var(--t-24);
    font-weight: 750;
    letter-spacing: -0.015em;
  }

  :lang(zh) h1 {
    letter-spacing: 0;
  }

  header a {
    display: inline-block;
    min-height: 24px;
  }

  .lead {
    max-width: 44rem;
    margin-top: 4px;
    color: var(--muted);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 16px;
  }

  h2 {
    margin-top: 40px;
    font-size: var(--t-20);
    font-weight: 750;
    scroll-margin-top: 20px;
  }

  h3 {
    margin-top: 22px;
    font-size: var(--t-16);
    font-weight: 700;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(21rem, 100%), 1fr));
    gap: 12px;
    margin: 12px 0 0;
  }

  /* The picture stands beside both of its lines. */
  .entry {
    position: relative;
    min-height: 6rem;
    padding: 12px 16px 12px calc(5.25rem + 28px);
    border: 1.5px solid var(--hair);
    border-radius: var(--r-m);
    background: var(--board);
  }

  .picture {
    position: absolute;
    inset: 0 auto 0 14px;
    display: grid;
    place-items: center;
    width: 5.25rem;
  }

  .name {
    font-weight: 700;
    overflow-wrap: anywhere;
  }

  dd {
    margin: 0;
    font-size: var(--t-14);
    line-height: 1.5;
  }

  :lang(zh) dd {
    line-height: 1.7;
  }

  dd::first-letter {
    text-transform: uppercase;
  }

  .mark {
    width: 1.5rem;
    height: 1.5rem;
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .elected,
  .committed,
  .established {
    color: var(--ok);
  }

  .crashed,
  .broken,
  .halted {
    color: var(--danger);
  }

  @media (width < 45em) {
    main {
      padding: 14px 14px 40px;
    }
  }
</style>
