<!-- The state of each watched server over time. The transcript has the same facts as text. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import "./states.css";
  import type { Condition, Watched } from "./watched-types";
  import { formatMoment, nameOf, stateName } from "./wording";

  /** Without `isCurrent`, the timeline ends where the page has lost its connection. */
  let { watched, isCurrent }: { watched: Watched; isCurrent: boolean } = $props();

  type Span = Condition & { from: number; to: number };

  const TICK_MS = 1000;

  let clock = $state(Date.now());
  $effect(() => {
    if (!isCurrent) return;
    const timer = setInterval(() => (clock = Date.now()), TICK_MS);
    return () => clearInterval(timer);
  });

  const { since, initial, changes } = $derived(watched.timeline);
  const end = $derived(Math.max(clock, since + TICK_MS, changes.at(-1)?.at ?? 0));
  const percent = (ms: number): number => (100 * Math.max(0, ms)) / (end - since);

  function spansOf(server: number, first: Condition): Span[] {
    const own = changes.filter((change) => change.server === server);
    const starts = [{ at: since, to: first }, ...own];
    return starts.map(({ at, to }, index) => ({ ...to, from: at, to: own[index]?.at ?? end }));
  }

  const labelOf = ({ state, epoch }: Condition): string =>
    epoch === null ? stateName(state) : `${stateName(state)} · epoch ${epoch}`;
</script>

<div class="lanes" role="img" aria-label={t("watch.timeline")}>
  {#each initial as first, server (server)}
    <b class="ellipsis">{nameOf(watched.servers[server])}</b>
    <div class="lane">
      {#each spansOf(server, first) as span, index (index)}
        <div
          class="watch-state"
          data-state={span.state}
          title="{labelOf(span)} · {formatMoment(span.from)}"
          style:flex-grow={percent(span.to - span.from)}
        >
          <span>{labelOf(span)}</span>
        </div>
      {/each}
    </div>
  {/each}
  <p class="muted"><span>{formatMoment(since)}</span><span>{formatMoment(end)}</span></p>
</div>

<style>
  .lanes {
    display: grid;
    grid-template-columns: minmax(0, max-content) minmax(70%, 1fr);
    align-items: center;
    gap: 0.125rem 0.5rem;
    max-height: 35dvh;
    padding: 0.375rem 1rem 0.25rem;
    overflow-y: auto;
    font-size: var(--t-12);
    line-height: 1.125rem;
  }

  .lane {
    display: flex;
  }

  /* A short state stays visible on a long axis, as long as the lane has room for that. */
  .watch-state {
    flex: 0 1 0.1875rem;
    min-width: 0;
    height: 1.125rem;
    container-type: inline-size;
    overflow: hidden;
    white-space: nowrap;
  }

  .watch-state span {
    padding-inline: 0.375rem;
    font-weight: 600;
  }

  @container (width < 8rem) {
    .watch-state span {
      display: none;
    }
  }

  p {
    display: flex;
    grid-column: 2;
    justify-content: space-between;
    font-variant-numeric: tabular-nums;
  }
</style>
