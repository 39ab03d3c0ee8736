<!-- A Paxos process: what it has promised, accepted, proposed and learned. -->
<script lang="ts">
  import type { PaxosFrame, Proposal, ServerFrame, Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { called, serverHost } from "../../../engine/model/hosts";
  import { formatBallot } from "../../../stage/ensemble/paxos-figure";
  import { formatDuration } from "../names";
  import Section from "../Section.svelte";
  import Heading from "./Heading.svelte";
  import Notice from "./Notice.svelte";

  let { lab, server, paxos }: { lab: LabView; server: ServerFrame; paxos: PaxosFrame } = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const { up, name, acceptor, proposer, learner } = $derived(paxos);
  const role = $derived(
    acceptor && proposer ? "peer" : acceptor ? "acceptor" : proposer ? "proposer" : "learner",
  );
  const status = $derived.by(() => {
    if (!up) return t("inspector.slot.down");
    return proposer ? t(`inspector.paxos.stage.${up.stage}`) : t("inspector.paxos.running");
  });
</script>

{#snippet proposal(value: Proposal | null)}
  {#if value}
    {formatBallot(value.ballot, servers)} <b class="inspector-code">{value.value}</b>
  {:else}
    {t("inspector.none")}
  {/if}
{/snippet}

{#snippet responders(sids: Sid[], need: number)}
  {sids.map((sid) => called(serverHost(sid), servers)).join(", ")}
  <span class="muted">({t("inspector.quorum.count", { have: sids.length, need })})</span>
{/snippet}

<Heading title={t(`inspector.paxos.${role}`, { name })} facts={[status]} />
{#if server.paused}
  <Notice
    title={t("inspector.paused")}
    text={t("inspector.server.paused.text", { server: name })}
  />
{/if}

{#if up}
  <Section id="process.state" title={t("inspector.paxos.state")}>
    <dl class="inspector-pairs">
      {#if acceptor}
        <dt>{t("inspector.paxos.promised")}</dt>
        <dd>{up.promised ? formatBallot(up.promised, servers) : t("inspector.none")}</dd>
        <dt>{t("inspector.paxos.accepted")}</dt>
        <dd>{@render proposal(up.accepted)}</dd>
      {/if}
      {#if proposer}
        <dt>{t("inspector.paxos.ballot")}</dt>
        <dd>{up.ballot ? formatBallot(up.ballot, servers) : t("inspector.none")}</dd>
        <dt>{t("inspector.paxos.proposal")}</dt>
        <dd>{@render proposal(up.proposal)}</dd>
        <dt>{t("inspector.paxos.responses")}</dt>
        <dd>{@render responders(up.counted, up.need)}</dd>
      {/if}
      {#if proposer || learner}
        <dt>{t("inspector.paxos.learned")}</dt>
        <dd class={{ "inspector-code": up.learned !== null }}>
          {up.learned ?? t("inspector.none")}
        </dd>
      {/if}
      {#if acceptor}
        <dt>{t("inspector.paxos.read")}</dt>
        <dd>
          {#if typeof up.reading === "object"}
            {@render proposal(up.reading.Found)}
          {:else if up.reading === "Asking"}
            {@render responders(up.answered, up.need)}
          {:else}
            {t(up.reading === "Failed" ? "inspector.paxos.readFailed" : "inspector.none")}
          {/if}
        </dd>
      {/if}
      <dt>{t("inspector.server.storage")}</dt>
      <dd>{t(`inspector.disk.${server.disk}`)}</dd>
      {#if up.timer}
        <dt>{t("inspector.paxos.timer")}</dt>
        <dd>
          {t("inspector.timeLeft", {
            time: formatDuration(up.timer.due_us - (lab.picture?.at_us ?? 0)),
          })}
        </dd>
      {/if}
    </dl>
  </Section>
{/if}
