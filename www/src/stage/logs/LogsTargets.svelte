<!-- Invisible buttons over the servers and entries. The entries are one tab stop. -->
<script lang="ts" module>
  /** An entry, by its server and the label of its zxid. */
  export type Picked = { sid: number; zxid: string };
</script>

<script lang="ts">
  import { tick } from "svelte";

  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { rem } from "../../ui/measure";
  import { isPlainPicture, pieceElement } from "../plain-picture";
  import { describeCell, describeRow } from "./labels";
  import type { Layout } from "./layout";
  import { cellsIn, coinX } from "./scene";
  import type { Table } from "./align-by-zxid";

  type Props = {
    table: Table;
    layout: Layout;
    picked: Picked | null;
    selected: number | null;
    onpick: (picked: Picked | null) => void;
    onserver: (sid: number) => void;
  };
  let { table, layout, picked, selected, onpick, onserver }: Props = $props();

  const MOVES: Record<string, [down: number, right: number]> = {
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
  };

  const isPlain = isPlainPicture();

  let root: HTMLElement;

  const height = $derived(Math.min(layout.pitch, Math.max(44, layout.tile.height + 12)));
  const coin = $derived(Math.min(layout.pitch, Math.max(44, layout.coin + 10)));
  // A fold stands for its newest entry. In a narrow view it is too small to touch.
  const rows = $derived(
    table.rows.map((row) => ({
      row,
      targets: layout.slots.flatMap((slot) => {
        const [column, cell] = cellsIn(row, slot).at(-1) ?? [];
        if (column === undefined || !cell || (layout.isNarrow && !slot.zxid)) return [];
        const zxid = formatZxid(cell.entry.zxid);
        const isPicked = picked?.sid === row.server.sid && picked.zxid === zxid;
        return [{ slot, column, cell, zxid, isPicked }];
      }),
    })),
  );
  const all = $derived(rows.flatMap(({ targets }) => targets));
  const tabStop = $derived(
    all.find(({ isPicked }) => isPicked) ?? rows.find(({ targets }) => targets[0])?.targets.at(-1),
  );

  async function onkeydown(event: KeyboardEvent, sid: number, column: number): Promise<void> {
    const [down, right] = MOVES[event.key] ?? [];
    if (down === undefined || right === undefined) return;
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    const filled = table.rows.filter(({ cells }) => cells.size > 0);
    const row = filled[filled.findIndex(({ server }) => server.sid === sid) + down];
    if (!row) return;
    const columns = [...row.cells.keys()].sort((a, b) => a - b);
    const index = Math.max(
      0,
      columns.findLastIndex((one) => one <= column),
    );
    const cell = row.cells.get(columns[index + right] ?? column);
    if (!cell) return;
    onpick({ sid: row.server.sid, zxid: formatZxid(cell.entry.zxid) });
    await tick();
    root.querySelector<HTMLElement>('[data-entry][aria-pressed="true"]')?.focus();
  }
</script>

<div
  role="group"
  aria-label={isPlain ? undefined : t("logs.keys")}
  data-export="skip"
  bind:this={root}
>
  {#each rows as { row, targets } (row.server.sid)}
    {const { sid } = $derived(row.server)}
    {const y = $derived(layout.yOf(sid))}
    {const { tag, attributes } = $derived(pieceElement(isPlain, selected === sid))}
    <svelte:element
      this={tag}
      {...attributes}
      class="server plain-button"
      data-server={sid}
      aria-label={describeRow(row, table)}
      style:left={rem(coinX(layout) - coin / 2)}
      style:top={rem(y - coin / 2)}
      style:width={rem(coin)}
      style:height={rem(coin)}
      onclick={() => onserver(sid)}
    ></svelte:element>
    {#each isPlain ? [] : targets as target (target.zxid)}
      {const { slot, column, cell, zxid, isPicked } = $derived(target)}
      <button
        class="plain-button"
        type="button"
        data-entry="{sid} {zxid}"
        tabindex={target === tabStop ? 0 : -1}
        aria-label={describeCell(row, cell)}
        aria-pressed={isPicked}
        style:left={rem(slot.x - layout.gap / 2)}
        style:top={rem(y - height / 2)}
        style:width={rem(slot.width + layout.gap)}
        style:height={rem(height)}
        onclick={() => onpick(isPicked ? null : { sid, zxid })}
        onkeydown={(event) => onkeydown(event, sid, column)}
      ></button>
    {/each}
  {/each}
</div>

<style>
  .plain-button {
    position: absolute;
    border-radius: 0.875rem;
    outline-offset: -0.125rem;
    forced-color-adjust: none;
  }

  .server {
    border-radius: 50%;
  }

  [aria-pressed="true"] {
    outline: 0.1875rem solid var(--ring);
  }
</style>
