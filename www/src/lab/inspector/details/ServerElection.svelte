<!-- A running server's view of the election. It is open by default while the server is LOOKING. -->
<script lang="ts">
  import type { ServerState, Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { formatRound, serverName } from "../names";
  import Section from "../Section.svelte";
  import ReceivedVotes from "./ReceivedVotes.svelte";
  import VoteTally from "./VoteTally.svelte";
  import VoteValue from "./VoteValue.svelte";

  let { lab, sid, up }: { lab: LabWith<"player" | "select">; sid: Sid; up: ServerState } = $props();
</script>

<Section
  id="server.election"
  title={t("timeline.phase.election")}
  summary={t("inspector.votes.round", { round: formatRound(up.round) })}
  openByDefault={up.role === "Looking"}
>
  <dl class="inspector-pairs">
    <dt>{t("inspector.votes.own")}</dt>
    <dd>
      {#if up.vote}<VoteValue vote={up.vote} />{:else}{t("inspector.none")}{/if}
    </dd>
    <dt>{t("inspector.server.leader")}</dt>
    <dd>{up.leader === null || up.leader < 0 ? t("inspector.none") : serverName(up.leader)}</dd>
  </dl>
  {#if up.tally.length > 0}<VoteTally {lab} {sid} {up} />{/if}
  <h4 class="inspector-line">
    {t("inspector.votes.received")} <small class="muted">{t("inspector.newestFirst")}</small>
  </h4>
  <ReceivedVotes {lab} {sid} />
</Section>

<style>
  h4 {
    margin-top: 0.25rem;
    font-size: inherit;
  }

  small {
    font-size: inherit;
    font-weight: 500;
  }
</style>
