<!-- Everything about one znode: its value on each server, its Stat, its ACL and its watches. -->
<script lang="ts">
  import { formatZxid } from "../../i18n/format";
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { clientName } from "./labels";
  import { isAncestor, nameOf, parentOf, ROOT, shortName } from "./paths-and-search";
  import Replicas from "./Replicas.svelte";
  import { TreeSource } from "./tree-source.svelte";
  import ZnodeMetadata from "./ZnodeMetadata.svelte";
  import "./znodes.css";

  let { lab, path }: { lab: LabView; path: string } = $props();

  /** Longer data does not fit in the list of replicas and gets its own section. */
  const SHORT_DATA = 120;

  const source = $derived(new TreeSource(lab));
  /** The shown server, or another one if only others have the znode. */
  const server = $derived(
    source.tree.get(path)
      ? source.server
      : source.running.find(({ sid }) => source.trees.get(sid)?.get(path)),
  );
  const znode = $derived(server && source.trees.get(server.sid)?.get(path));
  const title = $derived(shortName(nameOf(path), 60));
  const owner = $derived(source.clients.find(({ host }) => host === znode?.owner));
  const claim = $derived(owner?.claims.find((candidate) => candidate.znode === path));
  const watches = $derived(
    (["data", "exists", "child", "persistent", "recursive"] as const).flatMap((kind) => {
      const clients = source.clients.filter((client) =>
        client.watches.some(
          (watch) =>
            watch.kind === kind &&
            (watch.path === path || (kind === "recursive" && isAncestor(watch.path, path))),
        ),
      );
      return clients.length > 0 ? [{ kind, names: clients.map(clientName).join(", ") }] : [];
    }),
  );
  const hasStaleHolder = $derived(
    source.clients.some(({ claims }) =>
      claims.some((other) => other.lost && other.path === claim?.path),
    ),
  );
</script>

<div class="details znode-stack" data-znode-details>
  <header>
    <h2><bdi>{title}</bdi></h2>
    <p>
      {#if znode && owner}
        {t("data.details.ownedBy", { client: clientName(owner) })}
      {:else if znode}
        {t(`data.details.${znode.kind}`)}
      {:else}
        {t("data.details.absent")}
      {/if}
    </p>
    {#if title !== nameOf(path) || parentOf(path) !== ROOT}
      <p>
        <bdi class="mono">{path}</bdi>
      </p>
    {/if}
  </header>
  <Replicas {source} {path} />
  {#if znode && server}
    {#if znode.data && znode.data.length > SHORT_DATA}
      <section class="znode-section">
        <h3>{t("data.details.data")}</h3>
        <p class="mono long"><bdi>{znode.data}</bdi></p>
      </section>
    {/if}
    {const statTitle = $derived(t("data.details.stat", { server: `S${server.sid}` }))}
    <ZnodeMetadata {statTitle} stat={znode} acl={znode.acl} />
  {/if}
  {#if watches.length > 0}
    <section class="znode-section">
      <h3>{t("data.details.watches")}</h3>
      <dl>
        {#each watches as { kind, names } (kind)}
          <div>
            <dt class="muted">{t(`data.watch.${kind}`)}</dt>
            <dd>{names}</dd>
          </div>
        {/each}
      </dl>
    </section>
  {/if}
  {#if znode && owner && claim?.held && hasStaleHolder}
    <section class="znode-section">
      <h3>{t("data.fencing")}</h3>
      <p>{t("data.fencing.text", { client: clientName(owner), zxid: formatZxid(znode.czxid) })}</p>
    </section>
  {/if}
</div>

<style>
  .details {
    gap: 1.25rem;
    line-height: 1.4;
  }

  h2 {
    font: 700 1.0625rem / 1.3 var(--mono);
  }

  header p {
    margin-top: 0.1875rem;
    color: var(--muted);
  }

  .mono {
    font-size: 0.78125rem;
  }

  .long {
    white-space: pre-wrap;
  }
</style>
