<!-- What a new leader knows: the reported epochs or a follower's last zxid, and its own history. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { isSameZxid } from "../../engine/model/zxid";
  import type { LogEntry } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import ZxidChip from "../../stage/pieces/ZxidChip.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import type { Decision } from "./decisions";

  type Props = { decision: Decision & { kind: "epoch" | "sync" }; answered: boolean; me: Snippet };
  let { decision, answered, me }: Props = $props();

  const { before } = $derived(decision);
  const log = $derived(before.log.filter(({ state }) => state !== "snapshot"));
</script>

<!-- Only the zxids decide here, and not whether the leader has learned of their commits. -->
{#snippet tiles(label: string, entries: readonly LogEntry[])}
  <div>
    <p class="muted"><CodeText text={label} /></p>
    <div class="drill-row">
      {#each entries as { zxid }, at (at)}
        <ZxidChip {zxid} />
      {/each}
    </div>
  </div>
{/snippet}

<table class="drill-table" style:--ink="var(--m-sync)">
  <thead>
    <tr>
      <td></td>
      <th scope="col">
        <code>{decision.kind === "epoch" ? "acceptedEpoch" : "peerLastZxid"}</code>
      </th>
    </tr>
  </thead>
  <tbody>
    {#if decision.kind === "epoch"}
      {#each decision.reports as { sid, epoch } (sid)}
        <tr class="drill-arrives">
          <th scope="row">FOLLOWERINFO · S{sid}</th>
          <td>{epoch}</td>
        </tr>
      {/each}
      <tr>
        <th scope="row">{t("drill.me")}</th>
        <td>{before.up?.epochs.accepted}</td>
      </tr>
    {:else}
      <tr class="drill-arrives">
        <th scope="row">ACKEPOCH · S{decision.from}</th>
        <td data-deciding={answered || undefined}>{formatZxid(decision.sync.last)}</td>
      </tr>
    {/if}
  </tbody>
</table>
<div class="drill-card drill-own">
  {@render me()}
  {#if decision.kind === "epoch"}
    {@render tiles(t("drill.log.end"), log.slice(-3))}
  {:else}
    {const { oldest } = $derived(decision.sync)}
    {const first = $derived(log.findIndex(({ zxid }) => isSameZxid(zxid, oldest)))}
    {@render tiles(t("drill.log.committed"), log.slice(first))}
    <small class="muted">{t("drill.log.noDisk")}</small>
  {/if}
</div>
