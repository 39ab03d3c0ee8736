<!-- A keyboard-accessible tree of znodes. Only the rows in view are rendered. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import { measure, rem, UNMEASURED } from "../ui/measure";
  import { clientName } from "./labels";
  import { dataPreview, nameOf, parentOf, shortName } from "./paths";
  import type { Row } from "./rows";
  import type { TreeSource } from "./source.svelte";
  import { replicasOf } from "./replicas";

  type Props = {
    source: TreeSource;
    rows: readonly Row[];
    /** True for search results, which show whole paths. */
    flat: boolean;
    selected: string | null;
    onselect: (path: string) => void;
    onexpand: (path: string, expanded: boolean) => void;
  };
  let { source, rows, flat, selected, onselect, onexpand }: Props = $props();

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

  $effect(() => {
    const top = current * rowPixels;
    untrack(() => {
      if (!list || top < 0) return;
      list.scrollTop = Math.min(top, Math.max(list.scrollTop, top + rowPixels - list.clientHeight));
      scrollTop = list.scrollTop;
    });
  });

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

  function noteOf({ path, expanded }: Row): string {
    const znode = source.tree.get(path);
    if (!znode) return "";
    if (expanded === false) return t("data.children", { count: znode.num_children });
    const owner = source.clients.find(({ host }) => host === znode.owner);
    if (owner) return t("data.row.owner", { client: clientName(owner) });
    return znode.kind === "persistent" ? "" : t(`data.kind.${znode.kind}`);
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
      {@const { path, depth, expanded } = row}
      {@const znode = source.tree.get(path)}
      <div
        id="{id}-{first + index}"
        class="row"
        class:changed={source.changes.written.includes(path)}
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
        <svg class="toggle" viewBox="-4 -4 28 28" aria-hidden="true">
          {#if expanded !== undefined}<path d={expanded ? "M5 8l5 5 5-5" : "M8 5l5 5-5 5"} />{/if}
        </svg>
        <bdi class="name">{flat ? shortName(path, 26) : shortName(nameOf(path), 18)}</bdi>
        <bdi class="data">{znode ? dataPreview(znode, 30) : ""}</bdi>
        {#if replicasOf(source.trees, path).length > 1}
          <span class="note differs">{t("data.row.differs")}</span>
        {:else}
          <span class="note">{noteOf(row)}</span>
        {/if}
      </div>
    {/each}
  </div>
</div>

<style>
  .list {
    max-height: min(19.25rem, 34vh);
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
    flex: none;
    width: 1.375rem;
    height: 100%;
    fill: none;
    stroke: var(--muted);
    stroke-width: 2.3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .name,
  .data {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .data {
    flex: 1;
    padding: 0 0.375rem;
    color: var(--muted);
  }

  .note {
    color: var(--muted);
    font: 500 0.75rem var(--font);
  }

  .differs {
    color: var(--danger);
    font-weight: 700;
  }
</style>
