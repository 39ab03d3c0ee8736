<!-- The value of a znode on each server. Servers that agree share a row. -->
<script lang="ts">
  import { isUncommitted } from "../../engine/model/picture/uncommitted-writes";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { dataPreview } from "./paths-and-search";
  import type { TreeSource } from "./tree-source.svelte";
  import { replicasOf } from "./replicas";

  let { source, path }: { source: TreeSource; path: string } = $props();

  const replicas = $derived(replicasOf(source.trees, path));
  const down = $derived(source.servers.filter(({ up }) => !up).map(({ sid }) => sid));
  const names = (sids: readonly number[]): string => sids.map((sid) => `S${sid}`).join(", ");
</script>

<section class="znode-section" data-replicas>
  <h3>
    {t("data.replicas")}
    {#if source.running.length > 1}
      <span class={["muted", { differ: replicas.length > 1 }]}>
        {t(replicas.length > 1 ? "data.replicas.differ" : "data.replicas.identical")}
      </span>
    {/if}
  </h3>
  <dl>
    {#each replicas as { sids, znode } (sids[0])}
      <div>
        <dt class="muted">{names(sids)}</dt>
        <dd>
          {#if znode}
            <bdi class="value">
              {dataPreview(znode, 120) || (znode.data === null ? "null" : '""')}
            </bdi>
            {#if source.running.some((one) => sids.includes(one.sid) && isUncommitted(one, znode))}
              <small>{t("data.notCommitted")}</small>
            {/if}
            {#if replicas.length > 1}
              <small class="muted">
                {t("data.replica.state", {
                  version: String(znode.version),
                  zxid: formatZxid(znode.mzxid),
                  count: znode.num_children,
                })}
              </small>
            {/if}
          {:else}
            {t("data.absent")}
          {/if}
        </dd>
      </div>
    {/each}
    {#if down.length > 0}
      <div>
        <dt class="muted">{names(down)}</dt>
        <dd>{t("stage.server.down")}</dd>
      </div>
    {/if}
  </dl>
</section>

<style>
  h3 {
    display: flex;
    justify-content: space-between;
  }

  h3 span {
    font-weight: 500;
  }

  h3 .differ {
    color: var(--text);
    font-weight: 700;
  }

  dl div {
    flex-wrap: wrap;
    align-items: baseline;
  }

  dl dd {
    text-align: start;
  }

  .value {
    font-family: var(--mono);
    font-weight: 600;
  }

  small {
    display: block;
    font-size: 0.75rem;
  }
</style>
