<!-- One phase in the Events tab: its heading, and its events while it is open. -->
<script lang="ts">
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import type { BranchRecord } from "../../../engine/model/record/branch-record";
  import { foldRepeats } from "./group-and-fold";
  import { eventRow } from "./row-text";

  type Props = {
    record: BranchRecord;
    /** The positions of the first and the last step to list. */
    first: number;
    last: number;
    heartbeats: boolean;
    title: string;
    summary: string;
    openByDefault: boolean;
    onseek: (position: number) => void;
  };
  let { record, first, last, heartbeats, title, summary, openByDefault, onseek }: Props = $props();

  /** Each page adds this many rows, and looks for repeats among this many steps. */
  const ROWS = 24;
  const STEPS = 200;

  let toggled = $state<boolean | null>(null);
  let pages = $state(1);

  const open = $derived(toggled ?? openByDefault);

  // Props are getters over objects that change with every step. These copies change only by value.
  const from = $derived(first);
  const to = $derived(last);
  const narrated = $derived(
    open
      ? record
          .narratedSteps(to, pages * STEPS + 1, heartbeats)
          .filter(({ position }) => position >= from)
      : [],
  );
  const rows = $derived(narrated.slice(-pages * STEPS).map((step) => eventRow(record, step)));
  const repeats = $derived(foldRepeats(rows));
  const hasEarlier = $derived(narrated.length > pages * STEPS || repeats.length > pages * ROWS);
</script>

<h2>
  <button
    type="button"
    class="heading plain-button"
    tabindex="-1"
    aria-expanded={open}
    onclick={() => (toggled = !open)}
  >
    <span>{title}</span>
    <small class="muted">{summary}</small>
  </button>
</h2>
{#if hasEarlier}
  <button type="button" class="inspector-link" tabindex="-1" onclick={() => (pages += 1)}>
    {t("inspector.events.earlier")}
  </button>
{/if}
{#if repeats.length > 0}
  <ol class="plain-list">
    {#each repeats.slice(-pages * ROWS) as { events, count } (events[0]?.position)}
      <li class={{ sequence: events.length > 1 }}>
        {#each events as { position, at_us, text } (position)}
          <button
            type="button"
            class="event plain-button"
            tabindex="-1"
            data-position={position}
            onclick={() => onseek(position)}
          >
            <time class="muted">{formatSeconds(at_us).replace(/\s*s$/, "")}</time>
            <span>
              {text}
              {#if count > 1 && events.length === 1}<b class="count">×{count}</b>{/if}
            </span>
          </button>
        {/each}
        {#if events.length > 1}
          <p class="inspector-note">
            <b class="count">×{count}</b>
            {t("inspector.events.sequence", { count: events.length })}
          </p>
        {/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  h2 {
    font-size: var(--t-14);
  }

  .heading,
  .event {
    width: calc(100% + 0.75rem);
    min-height: 1.5rem;
    margin-inline: -0.375rem;
    padding: 0.2188rem 0.375rem;
    border-radius: 0.375rem;
    outline-offset: -0.125rem;
  }

  .heading:hover,
  .event:hover {
    background: var(--raised);
  }

  .heading {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 0.5rem;
    padding-block: 0.125rem;
    font-weight: 700;
  }

  .heading small {
    flex: none;
    font-size: inherit;
    font-weight: 500;
  }

  .event {
    display: grid;
    grid-template-columns: minmax(2.75rem, max-content) minmax(0, 1fr);
    align-items: baseline;
    gap: 0.375rem;
  }

  time {
    font-size: var(--t-12);
  }

  .sequence {
    margin: 0.25rem -0.4375rem;
    padding: 0.125rem 0.375rem 0.3125rem;
    border: 1px dashed var(--line);
    border-radius: 0.5rem;
  }

  .count {
    padding: 0 0.375rem;
    border-radius: 0.5rem;
    background: var(--groove);
    color: var(--text);
    font-size: var(--t-12);
    white-space: nowrap;
  }

  @media (pointer: coarse) {
    .heading,
    .event {
      min-height: var(--control);
      align-items: center;
    }
  }
</style>
