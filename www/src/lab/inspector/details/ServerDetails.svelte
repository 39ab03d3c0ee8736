<!-- A ZooKeeper server: its role, its log and its state, under ZooKeeper's names. -->
<script lang="ts">
  import type { ServerFrame } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { isVoter } from "../../../engine/model/hosts";
  import { formatDuration, serverName } from "../names";
  import Section from "../Section.svelte";
  import Heading from "./Heading.svelte";
  import { syncsAt } from "./logs";
  import Notice from "./Notice.svelte";
  import Quorum from "./Quorum.svelte";
  import RuleSection from "./RuleSection.svelte";
  import ServerElection from "./ServerElection.svelte";
  import ServerLog from "./ServerLog.svelte";
  import ServerRuntime from "./ServerRuntime.svelte";
  import SyncReason from "./SyncReason.svelte";
  import ZxidValue from "./ZxidValue.svelte";

  let { lab, server }: { lab: LabWith<"player" | "edits" | "select">; server: ServerFrame } =
    $props();

  const { sid, up, deposed, paused } = $derived(server);
  const name = $derived(serverName(sid));
  const position = $derived(lab.cursor.position);
  const allSyncs = $derived(syncsAt(lab, position));
  const syncs = $derived(
    allSyncs.filter(({ learner, leader }) => learner === sid || leader === sid),
  );

  const membership = $derived.by(() => {
    if (isVoter(server, lab.picture?.faults)) return "voter";
    return (up?.members?.observers.includes(sid) ?? server.observer) ? "observer" : "nonMember";
  });

  const facts = $derived.by(() => {
    if (!up) return [t(`inspector.server.${membership}`), t("inspector.slot.down")];
    const service = paused
      ? "paused"
      : up.serving
        ? "serving"
        : up.read_only
          ? "readOnly"
          : "notServing";
    const inRecovery = up.phase === "Discovery" || up.phase === "Synchronization";
    return [
      up.role !== "Standalone" && t(`inspector.server.${membership}`),
      t(`inspector.role.${up.role}`, { leader: serverName(up.leader ?? sid) }),
      inRecovery &&
        t(
          up.phase === "Discovery"
            ? "inspector.server.discovery"
            : "inspector.server.synchronization",
        ),
      t(`inspector.server.${service}`),
    ];
  });

  const deposedText = $derived.by(() => {
    if (!deposed) return "";
    const { by, epoch, steps_down_us } = deposed;
    const args = { server: name, leader: serverName(by), epoch: String(epoch) };
    const left_us = (steps_down_us ?? 0) - (lab.picture?.at_us ?? 0);
    if (left_us <= 0) return t("inspector.server.deposed.text", args);
    return t("inspector.server.deposed.until", {
      ...args,
      time: formatDuration(left_us),
    });
  });
</script>

<Heading title={t("inspector.server.title", { sid: String(sid) })} {facts} />
{#if deposed}<Notice stale title={t("inspector.server.deposed")} text={deposedText} />{/if}
{#if server.follows_deposed}
  <Notice
    stale
    title={t("inspector.server.followsDeposed")}
    text={t("inspector.server.followsDeposed.text", { server: name })}
  />
{/if}
{#if paused && !deposed}
  <Notice
    title={t("inspector.paused")}
    text={t("inspector.server.paused.text", { server: name })}
  />
{/if}

{#if membership === "voter" && up?.role !== "Standalone"}<RuleSection {lab} server={sid} />{/if}
{#if up?.role === "Looking"}<ServerElection {lab} {sid} {up} />{/if}
{#if up?.tray && up.tray.of !== "votes"}<Quorum progress={up.tray} />{/if}

<Section
  id="server.log"
  title={t("inspector.log.title")}
  summary={t(up ? "inspector.newestFirst" : "inspector.log.fromDisk")}
>
  <ServerLog {lab} {server} />
</Section>

{#if syncs.length > 0}
  <Section
    id="server.sync"
    title={t("inspector.sync.title")}
    openByDefault={syncs.some(({ learner }) => learner === sid)}
  >
    {#each syncs as sync (sync.learner)}<SyncReason {lab} {sync} />{/each}
  </Section>
{/if}

<Section id="server.epochs" title={t("inspector.server.epochFiles")}>
  <dl class="inspector-pairs">
    {#if up}
      <dt class="inspector-code">acceptedEpoch</dt>
      <dd>{up.epochs.accepted}</dd>
    {/if}
    <dt class="inspector-code">currentEpoch</dt>
    <dd>{up?.epochs.current ?? server.current_epoch ?? t("inspector.none")}</dd>
  </dl>
</Section>

{#if up && up.learners.length > 0}
  <Section
    id="server.learners"
    title={t("inspector.server.learners")}
    summary={t(deposed ? "inspector.server.outdated" : "inspector.server.lastAck")}
  >
    <dl class="inspector-pairs">
      {#each up.learners as { sid, synced, last_acked } (sid)}
        <dt>
          {serverName(sid)} ·
          {t(synced ? "inspector.server.synced" : "inspector.server.synchronization")}
        </dt>
        <dd><ZxidValue zxid={last_acked} /></dd>
      {/each}
    </dl>
  </Section>
{/if}

{#if up}
  <ServerRuntime {lab} {server} {up} />
  {#if up.role !== "Looking" && up.role !== "Standalone"}<ServerElection {lab} {sid} {up} />{/if}
{/if}
