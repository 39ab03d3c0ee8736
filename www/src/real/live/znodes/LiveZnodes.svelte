<!-- The Znodes tab at the present: browses, searches and edits the real tree. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../../i18n/t.svelte";
  import { ROOT } from "../../../stage/znodes/paths-and-search";
  import { flatRows, type Row, type RowText } from "../../../stage/znodes/rows";
  import ZnodeList from "../../../stage/znodes/ZnodeList.svelte";
  import "../../../stage/znodes/znodes.css";
  import { sessionOf } from "../gateway/page-session.svelte";
  import SessionNotice from "../gateway/SessionNotice.svelte";
  import type { LiveEnsemble } from "../live-ensemble.svelte";
  import { browserOf } from "./znode-browser.svelte";
  import CreateDialog from "./CreateDialog.svelte";
  import DeleteDialog from "./DeleteDialog.svelte";
  import { explainError } from "./errors";
  import SelectedZnode from "./SelectedZnode.svelte";

  let { live, visible }: { live: LiveEnsemble; visible: boolean } = $props();

  const browser = untrack(() => browserOf(sessionOf(live)));
  const { session, tree, search } = browser;
  let dialog = $state<"create" | "delete" | null>(null);
  let visibleRows = $state.raw<readonly Row[]>([]);
  let visibility = $state<DocumentVisibilityState>("visible");
  let list = $state<ZnodeList>();

  const matches = $derived(search.outcome?.result);
  const rows = $derived(search.active ? flatRows(matches?.paths ?? []) : tree.rows);

  $effect(() => {
    const paths = search.active ? [] : visibleRows.map(({ path }) => path);
    const isShown = visible && visibility === "visible";
    untrack(() => tree.show(isShown ? paths : null));
  });
  $effect(() => () => tree.show(null));

  // A hidden modal dialog would block the page that is shown.
  $effect(() => {
    if (!visible) dialog = null;
  });

  // Follows a znode that was selected in another view.
  $effect.pre(() => {
    const { selection } = live.lab;
    untrack(() => {
      if (selection?.kind === "znode" && selection.path !== tree.selected)
        tree.select(selection.path);
    });
  });

  function select(path: string): void {
    tree.select(path);
    live.lab.select({ kind: "znode", path });
  }

  const onclose = (): void => void (dialog = null);

  /** Closes the dialog, whose opener may no longer exist, and continues in the tree. */
  function finish(path: string): void {
    dialog = null;
    select(path);
    setTimeout(() => list?.focus());
  }

  /** Enter opens an absolute path, even if its parent cannot be listed. */
  function onsearch(event: SubmitEvent): void {
    event.preventDefault();
    const query = search.query.trim();
    if (query.startsWith(ROOT) && !query.endsWith("/")) select(query);
    search.run();
  }

  function describe({ path, expanded }: Row): RowText {
    if (browser.drafts.has(path)) return { note: t("gateway.row.unsaved"), alert: true };
    const { result, error } = (search.active ? undefined : tree.node(path)) ?? {};
    if (error?.name === "NOAUTH") return { note: t("gateway.row.noAuth") };
    if (!result) return { note: "" };
    const { numChildren: count, ephemeralOwner } = result.stat;
    const shown = result.children?.length ?? count;
    if (expanded && shown < count) return { note: t("gateway.row.truncated", { shown, count }) };
    if (expanded === false) return { note: t("data.children", { count }) };
    if (ephemeralOwner !== "0x0") {
      const owner = live.clientName(ephemeralOwner);
      return { note: t("data.kind.ephemeral") + (owner ? ` · ${owner}` : "") };
    }
    return { note: watchedBy(path) };
  }

  function watchedBy(path: string): string {
    const names = (live.status?.watches.items ?? [])
      .filter((watch) => watch.path === path && watch.session !== session.id)
      .map((watch) => live.clientName(watch.session));
    const [client] = names;
    if (names.length === 0) return "";
    return client && names.every((name) => name === client)
      ? t("gateway.row.watchedBy", { client })
      : t("gateway.row.watched");
  }
</script>

<svelte:document bind:visibilityState={visibility} />

<!-- Without a selection, the tree also gets the room of the details. -->
<div
  class="znode-stack"
  style:--list-height={tree.selected === null ? "max(34vh, 100vh - 24rem)" : null}
>
  <div>
    <SessionNotice {session} />
    <form class="znode-row" role="search" onsubmit={onsearch}>
      <input
        class="input"
        type="search"
        autocapitalize="off"
        spellcheck="false"
        placeholder={t("gateway.search")}
        aria-label={t("gateway.search")}
        bind:value={search.query}
      />
      {#if live.allowsWrites}
        <button type="button" class="button" onclick={() => (dialog = "create")}>
          {t("data.form.new")}
        </button>
      {/if}
    </form>
  </div>
  {#if search.active}
    <p class="muted" role="status">
      {#if matches}
        {t(matches.complete ? "data.matches" : "gateway.search.incomplete", { count: rows.length })}
        {#if matches.unreadable > 0}
          <br />{t("gateway.search.unreadable", { count: matches.unreadable })}
        {/if}
      {:else if search.outcome?.error}
        {explainError(search.outcome.error)}
      {:else}
        {t("gateway.search.running")}
      {/if}
    </p>
  {/if}
  {#if rows.length > 0}
    <ZnodeList
      bind:this={list}
      {rows}
      flat={search.active}
      selected={tree.selected}
      {describe}
      onselect={select}
      onexpand={(path, expanded) => tree.setExpanded(path, expanded)}
      onvisible={(shown) => (visibleRows = shown)}
    />
  {/if}
  {#if tree.selected === null}
    <p class="muted">{t(live.allowsWrites ? "gateway.select" : "gateway.selectReadOnly")}</p>
  {:else}
    {#key tree.selected}
      <SelectedZnode
        {browser}
        path={tree.selected}
        isEditable={live.allowsWrites}
        ondelete={() => (dialog = "delete")}
      />
    {/key}
  {/if}
</div>
{#if dialog === "create"}
  <CreateDialog {browser} parent={tree.selected ?? ROOT} oncreate={finish} {onclose} />
{:else if dialog === "delete" && tree.selected !== null}
  <DeleteDialog {browser} path={tree.selected} ondelete={finish} {onclose} />
{/if}
