<!-- The selection in detail, followed by the sections about the whole ensemble that relate to it. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { statusForms } from "../../../stage/ensemble/quorum-status";
  import LazyComponent from "../../../ui/LazyComponent.svelte";
  import { serverName } from "../names";
  import Section from "../Section.svelte";
  import { sharedSections } from "../targets";
  import AllSessions from "./AllSessions.svelte";
  import AllVotes from "./AllVotes.svelte";
  import AllWatches from "./AllWatches.svelte";
  import Ballots from "./Ballots.svelte";
  import ClientDetails from "./ClientDetails.svelte";
  import DetailsFrame from "./DetailsFrame.svelte";
  import Heading from "./Heading.svelte";
  import MessageDetails from "./MessageDetails.svelte";
  import MessageList from "./MessageList.svelte";
  import NetworkDetails from "./NetworkDetails.svelte";
  import ProcessDetails from "./ProcessDetails.svelte";
  import RuleSection from "./RuleSection.svelte";
  import ServerDetails from "./ServerDetails.svelte";
  import SiteDetails from "./SiteDetails.svelte";
  import { firedWatchesAt } from "./watches";

  let { lab }: { lab: LabWith<"player" | "edits" | "select"> } = $props();

  const selection = $derived(lab.selection);
  const site = $derived(
    lab.stepPicture?.faults?.sites?.find(
      ({ name }) => selection?.kind === "site" && name === selection.name,
    ),
  );
  const position = $derived(lab.position);
  const servers = $derived(lab.stepPicture?.servers ?? []);
  const clients = $derived(lab.stepPicture?.clients ?? []);
  const ensemble = $derived(lab.stepPicture?.ensemble);
  const isPaxos = $derived(servers.some(({ paxos }) => paxos));
  const server = $derived(
    selection?.kind === "server" ? servers.find(({ sid }) => sid === selection.sid) : undefined,
  );
  const client = $derived(
    selection?.kind === "client" ? clients.find(({ host }) => host === selection.host) : undefined,
  );
  const shared = $derived(sharedSections(selection, isPaxos));
  const overviewTitle = $derived(isPaxos ? "Paxos" : t("inspector.ensemble"));

  const isElecting = $derived(servers.some(({ up }) => up?.role === "Looking"));
  const hasSessions = $derived(clients.some(({ session }) => session !== null));
  const watchCount = $derived(clients.reduce((sum, { watches }) => sum + watches.length, 0));
  const messages = $derived(
    lab.picture?.flights.filter(({ flight: { from, to }, lost }) => {
      if (selection?.kind !== "way") return !lost;
      return !lost && [from, to].every((host) => host === selection.a || host === selection.b);
    }) ?? [],
  );
</script>

<DetailsFrame {lab} back={selection ? overviewTitle : null}>
  {#if server?.paxos}
    <ProcessDetails {lab} {server} paxos={server.paxos} />
  {:else if server}
    <ServerDetails {lab} {server} />
  {:else if client}
    <ClientDetails {lab} {client} />
  {:else if site && lab.picture}
    <SiteDetails {site} picture={lab.picture} />
  {:else if selection?.kind === "flight"}
    <MessageDetails {lab} id={selection.id} />
  {:else if selection?.kind === "way" || selection?.kind === "partition"}
    <NetworkDetails {lab} link={selection.kind === "way" ? selection : null} />
  {:else if selection?.kind === "znode"}
    {const { path } = $derived(selection)}
    <LazyComponent load={() => import("../../../stage/znodes/ZnodeDetails.svelte")} {lab} {path} />
  {:else}
    <Heading
      title={overviewTitle}
      facts={[
        lab.picture && statusForms(lab.picture, lab.bugs)[0],
        ensemble?.phase === "broadcast" &&
          ensemble.leader !== null &&
          t("inspector.events.leads", { server: serverName(ensemble.leader) }),
      ]}
    />
    {#if !isPaxos}<RuleSection {lab} />{/if}
  {/if}

  {#if shared.includes("votes")}
    <Section id="votes" title={t("inspector.votes")} openByDefault={isElecting}>
      <AllVotes {lab} />
    </Section>
  {/if}
  {#if shared.includes("ballots")}
    <Section id="ballots" title={t("inspector.ballots")}><Ballots {lab} /></Section>
  {/if}
  {#if shared.includes("sessions")}
    <Section
      id="sessions"
      title={t("inspector.sessions.all")}
      openByDefault={!selection && hasSessions}
    >
      <AllSessions {lab} />
    </Section>
  {/if}
  {#if shared.includes("watches")}
    <Section
      id="watches"
      title={t("inspector.watches.all")}
      summary={String(watchCount)}
      openByDefault={!selection && (watchCount > 0 || firedWatchesAt(lab, position).length > 0)}
    >
      <AllWatches {lab} />
    </Section>
  {/if}
  {#if shared.includes("messages")}
    <Section
      id="messages"
      title={t("inspector.messages")}
      summary={String(messages.length)}
      openByDefault={!server && !client}
    >
      <MessageList {lab} {messages} />
    </Section>
  {/if}
</DetailsFrame>
