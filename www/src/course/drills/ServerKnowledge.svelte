<!-- What one server knows: the message that has arrived, its own state, and its belief about the others. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Piece from "../../stage/pieces/Piece.svelte";
  import { serverPiece } from "../../stage/pieces/server";
  import ServerPiece from "../../stage/pieces/ServerPiece.svelte";
  import { believedLook } from "../../stage/ensemble/see-as-host";
  import Icon from "../../ui/Icon.svelte";
  import AckFacts from "./AckFacts.svelte";
  import type { Decision } from "./decisions";
  import type { Drill } from "./generate-drill";
  import RecoveryFacts from "./RecoveryFacts.svelte";
  import VoteFacts from "./VoteFacts.svelte";

  type Props = { drill: Drill; decision: Decision; answered: boolean };
  let { drill, decision, answered }: Props = $props();

  const { before, from, kind } = $derived(decision);
  const senders = $derived(
    decision.kind === "epoch" ? decision.reports.map(({ sid }) => sid) : [from],
  );
  const senderLook = $derived(kind === "vote" ? "Looking" : "Following");
</script>

{#snippet me()}
  <div class="drill-row">
    <ServerPiece server={before} scale={1.2} />
    <p>
      <b>{before.up?.role.toUpperCase()}</b><br /><code>currentEpoch</code>
      {before.up?.epochs.current}
    </p>
  </div>
{/snippet}

<div class="drill-board">
  <div class="drill-peers" role="img" aria-label={t("drill.peers")}>
    {#each drill.sids.filter((sid) => sid !== drill.me) as id (id)}
      {const isSender = $derived(senders.includes(id))}
      {const look = $derived(isSender ? senderLook : (believedLook(before.up, id) ?? "Off"))}
      <span data-sender={isSender || undefined}>
        <Piece piece={serverPiece({ id, look, size: 44 })} />
        {#if isSender || look === "Off"}<Icon name={isSender ? "down" : "help"} />{/if}
      </span>
    {/each}
  </div>
  {#if decision.kind === "vote"}
    <VoteFacts {decision} {answered} {me} sids={drill.sids} />
  {:else if decision.kind === "ack"}
    <AckFacts {decision} {answered} {me} sids={drill.sids} />
  {:else}
    <RecoveryFacts {decision} {answered} {me} />
  {/if}
</div>
