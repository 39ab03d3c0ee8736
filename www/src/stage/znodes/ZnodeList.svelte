<!-- A keyboard-accessible tree of znodes. Only the rows in view are rendered. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { measure, rem, UNMEASURED } from "../../ui/measure";
  import { nameOf, parentOf, shortName } from "./paths-and-search";
  import type { Row, RowText } from "./rows";

  type Props = {
    rows: readonly Row[];
    /** True for search results, which show whole paths. */
    flat: boolean;
    selected: string | null;
    describe: (row: Row) => RowText;
    onselect: (path: string) => void;
    onexpand: (path: string, expanded: boolean) => void;
    /** Reports the rendered rows whenever they change. */
    onvisible?: (rows: readonly Row[]) => void;
  };
  let { rows, flat, selected, describe, onselect, onexpand, onvisible }: Props = $props();

  const id = $props.id();
  const ROW_HEIGHT = window.matchMedia("(pointer: coarse)").matches ? 44 : 28;
  const OVERSCAN = 4;
  const INDENT_MAX = 8;

  let list = $state.raw<HTMLElement>();
  let size = $state.raw(UNMEASURED);
  let scrollTop = $state(0);
  const rowPixels = $derived(ROW_HEIGHT * size.pixelsPerUnit);
  const pageRows = $derived(Math.ceil(size.height / ROW_HEIGHT));
  const first = $derived(
    Math.max(0, Math.min(Math.floor(scrollTop / rowPixels), rows.length - pageRows) - OVERSCAN),
  );
  const visible = $derived(rows.slice(first, first + pageRows + 2 * OVERSCAN));
  const current = $derived(rows.findIndex(({ path }) => path === selected));
  const hasCurrent = $derived(current >= 0);

  $effect(() => onvisible?.(visible));

  // Rows that appear above the selection must not scroll the list back to it.
  $effect(() => {
    void [selected, hasCurrent, rowPixels];
    untrack(() => {
      const top = current * rowPixels;
      if (!list || top < 0) return;
      list.scrollTop = Math.min(top, Math.max(list.scrollTop, top + rowPixels - list.clientHeight));
      scrollTop = list.scrollTop;
    });
  });

  export function focus(): void {
    list?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = rows[current];
    const moves: Record<string, number | undefined> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: pageRows - 1,
      PageUp: 1 - pageRows,
      Home: -Infinity,
      End: Infinity,
    };
    const move = moves[event.key];
    if (move !== undefined) {
      const target = rows[Math.max(0, Math.min(rows.length - 1, current + move))];
      if (target) onselect(target.path);
    } else if (event.key === "ArrowRight") {
      if (row?.expanded === false) onexpand(row.path, true);
      else if (row?.expanded) onselect(rows[current + 1]?.path ?? row.path);
    } else if (event.key === "ArrowLeft") {
      if (row?.expanded) onexpand(row.path, false);
      else if (row && !flat) onselect(parentOf(row.path));
    } else {
      return;
    }
    event.preventDefault();
  }

  function onclick({ target }: MouseEvent): void {
    if (!(target instanceof Element)) return;
    const row = rows[Number(target.closest<HTMLElement>("[data-row]")?.dataset["row"])];
    if (!row) return;
    if (row.expanded !== undefined && target.closest(".toggle")) onexpand(row.path, !row.expanded);
    else onselect(row.path);
  }
</script>

<div
  class="list"
  role="tree"
  tabindex="0"
  aria-label={t("data.title")}
  aria-activedescendant={visible[current - first] ? `${id}-${current}` : undefined}
  bind:this={list}
  onscroll={({ currentTarget }) => (scrollTop = currentTarget.scrollTop)}
  {onkeydown}
  {onclick}
  {@attach measure((measured) => (size = measured))}
>
  <div
    role="presentation"
    style:height={rem(rows.length * ROW_HEIGHT)}
    style:padding-top={rem(first * ROW_HEIGHT)}
  >
    {#each visible as row, index (row.path)}
      {const { path, depth, expanded } = $derived(row)}
      {const { data, note, changed, alert } = $derived(describe(row))}
      <div
        id="{id}-{first + index}"
        class={["row", { changed }]}
        role="treeitem"
        title={path}
        data-row={first + index}
        aria-level={depth + 1}
        aria-posinset={row.position}
        aria-setsize={row.siblings}
        aria-expanded={expanded}
        aria-selected={path === selected}
        style:height={rem(ROW_HEIGHT)}
        style:padding-left={rem(12 * Math.min(depth, INDENT_MAX))}
      >
        <span class="toggle muted">
          {#if expanded !== undefined}<Icon name={expanded ? "down" : "forward"} size={15} />{/if}
        </span>
        <bdi class="name">
          {flat ? shortName(path, data ? 26 : 32) : shortName(nameOf(path), data ? 18 : 26)}
        </bdi>
        <bdi class="data muted">{data}</bdi>
        <span class={["note muted", { "text-alert": alert }]}>{note}</span>
      </div>
    {/each}
  </div>
</div>

<style>
  .list {
    max-height: var(--list-height, min(19.25rem, 34vh));
    border-radius: 0.5rem;
    overflow: hidden auto;
  }

  .row {
    display: flex;
    align-items: center;
    padding-right: 0.5rem;
    border-radius: 0.5rem;
    font: 500 0.8125rem var(--mono);
    font-variant-ligatures: none;
    white-space: nowrap;
    cursor: pointer;
  }

  .row:hover {
    background: var(--raised);
  }

  .row.changed {
    background: var(--spot);
  }

  .row[aria-selected="true"] {
    outline: 0.125rem solid var(--ring);
    outline-offset: -0.125rem;
    background: var(--sel);
  }

  .toggle {
    display: grid;
    place-content: center;
    flex: none;
    width: 1.375rem;
    height: 100%;
  }

  .name,
  .data {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .data {
    flex: 1;
    padding: 0 0.375rem;
  }

  .note {
    font: 500 0.75rem var(--font);
  }
</style>
