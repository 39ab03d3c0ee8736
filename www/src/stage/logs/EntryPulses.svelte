<!-- Lets a glow spread from each log entry that playback has added, or whose state it has changed. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { formatZxid } from "../../i18n/format";
  import { rem } from "../../ui/measure";
  import { CHANGE_MS, haloKeyframes } from "../ensemble/change-keyframes";
  import type { Table } from "./align-by-zxid";
  import type { Layout } from "./layout";

  type Props = {
    table: Table;
    layout: Layout;
    /** True if playback has led to the table. Entries do not react to a seek. */
    isPlayed: boolean;
  };
  let { table, layout, isPlayed }: Props = $props();

  /** `key` names the server, the entry and its state. */
  type Shown = { key: string; sid: number; column: number };

  const entries = $derived(
    table.rows.flatMap(({ server: { sid }, cells }) =>
      [...cells].map(([column, { entry, state }]): Shown => {
        return { key: `${sid} ${formatZxid(entry.zxid)} ${state}`, sid, column };
      }),
    ),
  );

  let known: ReadonlySet<string> | null = null;
  /** The keys of the entries that playback has led to. Each pulses once, when its element appears. */
  let played = $state.raw<readonly string[]>([]);
  $effect.pre(() => {
    const before = known;
    const keys = entries.map(({ key }) => key);
    known = new Set(keys);
    untrack(() => {
      const added = keys.filter((key) => before && !before.has(key));
      if (!isPlayed) played = [];
      else if (added.length > 0) played = added;
    });
  });

  function pulse(element: Element): void {
    element.animate(
      untrack(() => haloKeyframes(layout.tile.width)),
      CHANGE_MS,
    );
  }
</script>

{#each entries.filter(({ key }) => played.includes(key)) as { key, sid, column } (key)}
  {const slot = $derived(layout.slotOf(column))}
  {#if slot?.zxid}
    <div
      data-export="skip"
      style:left={rem(slot.x)}
      style:top={rem(layout.yOf(sid) - layout.tile.height / 2)}
      style:width={rem(slot.width)}
      style:height={rem(layout.tile.height)}
      {@attach pulse}
    ></div>
  {/if}
{/each}

<style>
  div {
    position: absolute;
    border-radius: 0.5rem;
    box-shadow: 0 0 0 0.4375rem var(--glow);
    opacity: 0;
    pointer-events: none;
  }
</style>
