<!-- A received vote above the server's own, and its `recvset`. The answer marks the deciding field. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Sid, Vote } from "../../engine/types";
  import { decimalOf } from "../../i18n/format-fields";
  import { t } from "../../i18n/t.svelte";
  import Piece from "../../stage/pieces/Piece.svelte";
  import { quorumSlot } from "../../stage/pieces/slot";
  import { voteValues } from "../../stage/pieces/vote";
  import ZxidChip from "../../stage/pieces/ZxidChip.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import { decidingLine, type Decision } from "./decisions";

  type Props = {
    decision: Decision & { kind: "vote" };
    answered: boolean;
    me: Snippet;
    sids: readonly Sid[];
  };
  let { decision, answered, me, sids }: Props = $props();

  /** The lines that each column decides. */
  const COLUMNS = [/^vote\./, /epoch$/, /zxid$/, /\.id$/];

  const own = $derived(decision.before.up?.vote);
  const up = $derived((answered ? decision.after : decision.before).up);
  const deciding = $derived(
    answered ? COLUMNS.findIndex((lines) => lines.test(decidingLine(decision) ?? "")) : -1,
  );
</script>

{#snippet row(label: string, vote: Vote, arrives: boolean)}
  <tr class={{ "drill-arrives": arrives }}>
    <th scope="row"><CodeText text={label} /></th>
    {#each [decimalOf(vote.election_epoch), ...Object.values(voteValues(vote))] as value, at (at)}
      <td data-deciding={at === deciding || undefined}>{value}</td>
    {/each}
  </tr>
{/snippet}

<table class="drill-table" style:--ink="var(--m-election)">
  <thead>
    <tr>
      <td></td>
      <th scope="col">{t("drill.vote.round")}</th>
      {#each ["peerEpoch", "zxid", t("stage.compare.id")] as name (name)}
        <th scope="col">
          <code>{name}</code>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {@render row(t("drill.vote"), decision.vote, true)}
    {#if own}{@render row(t("drill.vote.own"), own, false)}{/if}
  </tbody>
</table>
<div class="drill-card drill-own">
  {@render me()}
  {#if up}
    <div>
      <p class="muted">{t("drill.log.end")}</p>
      <ZxidChip zxid={up.last_logged} />
    </div>
    <div>
      <p class="muted"><CodeText text={t("drill.vote.recvset")} /></p>
      <div class="drill-row">
        {#each sids as sid (sid)}
          {const vote = $derived(
            up.tally.find(({ voter, counted }) => voter === sid && counted)?.vote,
          )}
          {const text = $derived(vote ? t("drill.vote.for", { server: `S${vote.leader}` }) : "–")}
          {const agrees = $derived(
            up.tray?.slots.some((slot) => slot.sid === sid && slot.state === "in"),
          )}
          <small>
            S{sid}<br /><Piece
              piece={quorumSlot("votes", agrees ?? false, text, 52)}
              label={text}
            />
          </small>
        {/each}
      </div>
    </div>
  {/if}
  <small class="muted"><CodeText text={t("drill.vote.epoch")} /></small>
</div>
