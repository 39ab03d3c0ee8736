<!-- An ACK that has arrived, and the voters that the leader has counted for each proposal. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Sid } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import Piece from "../../stage/pieces/Piece.svelte";
  import { quorumSlot } from "../../stage/pieces/slot";
  import ZxidChip from "../../stage/pieces/ZxidChip.svelte";
  import type { Decision } from "./decisions";

  type Props = {
    decision: Decision & { kind: "ack" };
    answered: boolean;
    me: Snippet;
    sids: readonly Sid[];
  };
  let { decision, answered, me, sids }: Props = $props();

  const { sid: own } = $derived(decision.before);
  const proposals = $derived(answered ? decision.proposalsAfter : decision.proposals);
</script>

<table class="drill-table" style:--ink="var(--m-broadcast)">
  <thead>
    <tr>
      <td></td>
      <th scope="col"><code>zxid</code></th>
    </tr>
  </thead>
  <tbody>
    <tr class="drill-arrives">
      <th scope="row">ACK · S{decision.from}</th>
      <td data-deciding={answered || undefined}>{formatZxid(decision.zxid)}</td>
    </tr>
  </tbody>
</table>
<div class="drill-card drill-own">
  {@render me()}
  <div style:display="grid" style:gap="0.375rem">
    <p class="muted">{t("drill.acks.voters", { count: sids.length })}</p>
    {#each proposals as { zxid, acked, committed }, at (at)}
      <div class="drill-row">
        <ZxidChip {zxid} />
        {#each sids as sid (sid)}
          {const isCounted = $derived(acked.includes(sid))}
          <Piece
            piece={quorumSlot("acks", isCounted, `S${sid}`, 34)}
            label={t(isCounted ? "drill.slot.in" : "drill.slot.open", { server: `S${sid}` })}
          />
        {/each}
        {#if committed}<b class="text-ok">{formatZxid(zxid)} {t("drill.acks.committed")}</b>{/if}
      </div>
    {/each}
    {#if proposals.some(({ acked }) => !acked.includes(own))}
      <small class="muted">{t("drill.acks.unwritten", { server: `S${own}` })}</small>
    {/if}
  </div>
</div>
