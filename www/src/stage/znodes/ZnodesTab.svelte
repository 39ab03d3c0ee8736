<!-- The inspector's tab for browsing, searching and editing znodes. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { SvelteMap } from "svelte/reactivity";

  import type { LabWith } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { clientName } from "./labels";
  import { dataPreview, parentOf, ROOT, searchTree } from "./paths-and-search";
  import { replicasOf } from "./replicas";
  import Replicas from "./Replicas.svelte";
  import { flatRows, type Row, type RowText, treeRows } from "./rows";
  import ServerPicker from "./ServerPicker.svelte";
  import { TreeSource } from "./tree-source.svelte";
  import ZnodeForm from "./ZnodeForm.svelte";
  import ZnodeList from "./ZnodeList.svelte";
  import "./znodes.css";

  let { lab }: { lab: LabWith<"player" | "edits" | "select" | "dismiss"> } = $props();

  const source = $derived(new TreeSource(lab));
  const expanded = new SvelteMap<string, boolean>();
  let query = $state("");
  let creating = $state(false);

  const selected = $derived(lab.selection?.kind === "znode" ? lab.selection.path : null);
  const isSearching = $derived(query.trim() !== "");
  const rows = $derived(
    isSearching ? flatRows(searchTree(source.tree, query)) : treeRows(source.tree, expanded),
  );

  $effect.pre(() => {
    let path = selected ?? ROOT;
    untrack(() => {
      while (path !== ROOT) {
        path = parentOf(path);
        expanded.set(path, true);
      }
    });
  });

  function describe({ path, expanded }: Row): RowText {
    const znode = source.tree.get(path);
    if (!znode) return { note: "" };
    const text = { data: dataPreview(znode, 30), changed: source.changes.written.includes(path) };
    if (replicasOf(source.trees, path).length > 1) {
      return { ...text, note: t("data.row.differs"), alert: true };
    }
    if (expanded === false) {
      return { ...text, note: t("data.children", { count: znode.num_children }) };
    }
    const owner = source.clients.find(({ host }) => host === znode.owner);
    if (owner) return { ...text, note: t("data.row.owner", { client: clientName(owner) }) };
    return { ...text, note: znode.kind === "persistent" ? "" : t(`data.kind.${znode.kind}`) };
  }

  function select(path: string): void {
    creating = false;
    lab.select({ kind: "znode", path });
  }
</script>

<div class="znode-stack">
  {#if source.tree.size === 0}
    <p class="muted">
      {t(source.servers.some(({ paxos }) => paxos) ? "data.paxos" : "data.noServer")}
    </p>
  {:else}
    <div class="znode-row">
      <input
        class="input"
        type="search"
        placeholder={t("nav.search")}
        aria-label={t("data.search")}
        bind:value={query}
      />
      <button class="button" aria-expanded={creating} onclick={() => (creating = !creating)}>
        {t("data.form.new")}
      </button>
    </div>
    <div><ServerPicker {source} /></div>
    {#if isSearching}
      <p class="muted" role="status">
        {t("data.matches", { count: rows.length })}
      </p>
    {/if}
    {#if rows.length > 0}
      <ZnodeList
        {rows}
        {describe}
        flat={isSearching}
        {selected}
        onselect={select}
        onexpand={(path, isExpanded) => expanded.set(path, isExpanded)}
      />
    {/if}
    {#if source.uncommitted}
      <p class="muted">
        {t("data.uncommitted", { zxid: source.uncommitted })}
      </p>
    {/if}
    {#if creating || selected !== null}
      <ZnodeForm {lab} {source} path={selected ?? ROOT} {creating} />
    {:else}
      <p class="muted">{t("data.hint")}</p>
    {/if}
    {#if selected !== null && !creating}<Replicas {source} path={selected} />{/if}
  {/if}
</div>
