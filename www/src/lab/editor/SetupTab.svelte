<!-- The initial state of a scenario as a form. -->
<script lang="ts">
  import type { Issue, Setup, SiteLatency } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { ELECTIONS } from "../../engine/model/setups/presets";
  import AcceptorTable from "./AcceptorTable.svelte";
  import type { Draft } from "./draft.svelte";
  import { issueText } from "./error-messages";
  import QuorumFields from "./QuorumFields.svelte";
  import ServerTable from "./ServerTable.svelte";
  import Switch from "./Switch.svelte";
  import ValueField from "./ValueField.svelte";
  import ZooCfgImport from "./ZooCfgImport.svelte";

  let { draft, setup }: { draft: Draft; setup: Setup } = $props();

  const TIMING = ["tickTime", "initLimit", "syncLimit", "minSessionTimeout", "maxSessionTimeout"];
  const SIZES = ["dataSize", "linkSpeed", "diskSpeed"] as const;
  const LISTED_ACTIONS = 3;
  const CLIENT_COUNTS = [0, 1, 2, 3, 4, 5];

  let rolesIssue = $state.raw<Issue | null>(null);

  const hasPeers = $derived(Boolean(setup.settings["peers"]));
  const paxosRoles = $derived(
    hasPeers ? (["peers"] as const) : (["acceptors", "proposers", "learners"] as const),
  );
  const clientCounts = $derived(
    CLIENT_COUNTS.includes(setup.clients) ? CLIENT_COUNTS : [...CLIENT_COUNTS, setup.clients],
  );

  const laterActions = $derived(
    setup.later_actions.map((action, index) => (index < LISTED_ACTIONS ? action : "…")).join("; "),
  );

  const set = (key: string, text: string) => draft.enter({ set: "setting", key, text });
  const setAllRoles = async (on: boolean): Promise<void> => {
    rolesIssue = await draft.apply({ set: "setting", key: "allRoles", text: on ? "on" : "" });
  };
  const latencyLabel = ({ from, to }: SiteLatency): string =>
    from === to ? t("setup.within", { name: from }) : t("setup.between", { from, to });
</script>

{#snippet setting(key: string, label: string, unit = "", numeric = true)}
  {const value = $derived(setup.settings[key] ?? "")}
  <label class="row">
    <span class={{ mono: label === key }}>{label}</span>
    <ValueField {numeric} {label} {unit} {value} onchange={(text) => set(key, text)} />
  </label>
{/snippet}

{#if setup.later_actions.length > 0}
  <p class="note later flex-row">
    {t("setup.later", { actions: laterActions })}
    <button class="button" onclick={() => draft.apply({ set: "skip-commands" })}>
      {t("setup.skip")}
    </button>
  </p>
{/if}
{#if setup.kind === "ensemble"}
  <ServerTable {draft} {setup} />
{:else if setup.paxos}
  <AcceptorTable {draft} paxos={setup.paxos} />
{:else}
  <p>{t("setup.standalone")}</p>
{/if}

<div class="groups">
  {#if setup.kind === "paxos"}
    <section>
      <h3>Paxos</h3>
      <label class="row">
        <span>{t("setup.allRoles")}</span>
        <Switch label={t("setup.allRoles")} on={hasPeers} onchange={setAllRoles} />
      </label>
      {#if rolesIssue}<p class="text-danger" role="alert">{issueText(rolesIssue)}</p>{/if}
      {#each paxosRoles as key (key)}{@render setting(key, t(`setup.${key}`))}{/each}
      {@render setting("seed", t("setup.seed"))}
    </section>
  {:else}
    <section>
      <h3>{t("setup.timing")}</h3>
      {#each TIMING as key (key)}
        {@render setting(key, key, key.endsWith("Limit") ? t("setup.ticks") : "ms")}
      {/each}
      <p class="note">{t("setup.syncTimeout", { seconds: setup.sync_timeout_ms / 1000 })}</p>
    </section>
  {/if}

  <section>
    <h3>{t("setup.latency")} <small class="muted">{t("setup.oneWay")}</small></h3>
    {#each setup.latencies as latency, index (index)}
      {const { from, to, ms } = $derived(latency)}
      {const label = $derived(latencyLabel(latency))}
      {const onchange = $derived((text: string) => draft.apply({ set: "latency", from, to, text }))}
      <label class="row">
        <span>{label}</span>
        <ValueField numeric {label} unit="ms" value={ms} {onchange} />
      </label>
    {/each}
    {@render setting("delay", t(setup.sites.length > 0 ? "setup.otherLinks" : "setup.links"), "ms")}
    {@render setting("fsync", t("setup.fsync"), "ms")}
    {#if setup.kind === "ensemble" && setup.sites.length === 0}
      <p class="note">{t("setup.sitesHint")}</p>
    {/if}
  </section>

  {#if setup.kind !== "paxos"}
    <section class="wide"><ZooCfgImport {draft} /></section>

    {#if setup.kind === "ensemble"}
      <section>
        <QuorumFields {draft} {setup} />
        <p class="note">{t(setup.hierarchy ? "setup.hierarchyHint" : "setup.majorityHint")}</p>
      </section>

      <section>
        <h3>{t("setup.sync")}</h3>
        {@render setting("commitLogCount", "commitLogCount")}
        <label class="row">
          <span>{t("setup.logDiff")}</span>
          <Switch
            label={t("setup.logDiff")}
            on={setup.settings["logDiff"] !== "0"}
            onchange={(on) => set("logDiff", on ? "" : "0")}
          />
        </label>
        <p class="note">{t("setup.snapHint")}</p>
        <label class="row">
          <span>{t("setup.crossEpoch")}</span>
          <Switch
            label={t("setup.crossEpoch")}
            on={setup.settings["crossEpoch"] === "trunc-diff"}
            onchange={(on) => set("crossEpoch", on ? "trunc-diff" : "")}
          />
        </label>
        <p class="note">{t("setup.crossEpochHint")}</p>
      </section>
    {/if}

    <section>
      <h3>{t("setup.snapshots")}</h3>
      {#each SIZES as key (key)}{@render setting(key, t(`setup.${key}`), "", false)}{/each}
      <p class="note">{t("setup.sizeHint")}</p>
    </section>

    <section>
      <h3>{t("setup.more")}</h3>
      <label class="row">
        <span>{t("setup.clients")}</span>
        <select
          class="input"
          value={setup.clients}
          onchange={({ currentTarget: { value } }) =>
            draft.apply({ set: "clients", count: Number(value) })
          }
        >
          {#each clientCounts as value (value)}<option {value}>{value}</option>{/each}
        </select>
      </label>
      <label class="row">
        <span class="mono">reconfigEnabled</span>
        <Switch
          label="reconfigEnabled"
          on={setup.settings["reconfigEnabled"] === "on"}
          onchange={(on) => set("reconfigEnabled", on ? "on" : "")}
        />
      </label>
      {@render setting("seed", t("setup.seed"))}
      <label>
        <code>electionAlg</code>
        <select
          class="input"
          value={setup.settings["electionAlg"]}
          onchange={({ currentTarget: { value } }) => set("electionAlg", value)}
        >
          {#each [...ELECTIONS].reverse() as value (value)}
            <option value={String(value)}>{t(`setup.election.${value}`)}</option>
          {/each}
        </select>
      </label>
    </section>
  {/if}

  {#if setup.sites.length > 0}
    <section>
      <h3>{t("setup.siteNames")}</h3>
      {#each setup.sites as name, index (index)}
        <ValueField
          label={t("setup.siteName", { number: index + 1 })}
          value={name}
          onchange={(text) => draft.apply({ set: "site-name", name, text })}
        />
      {/each}
    </section>
  {/if}
</div>

<style>
  .groups {
    display: flex;
    flex-wrap: wrap;
    gap: 1.25rem 2rem;
    margin-top: 1.125rem;
    padding-top: 1.125rem;
    border-top: 1px solid var(--hair);
  }

  section {
    display: grid;
    flex: 0 1 16.75rem;
    align-content: start;
    gap: 0.5rem;
    min-width: 0;
  }

  .wide {
    flex: 1 1 18rem;
  }

  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 6.75rem;
    align-items: start;
    gap: 0.5rem;
  }

  .row > span {
    display: flex;
    align-items: center;
    min-height: var(--control);
    line-height: 1.2;
    overflow-wrap: anywhere;
  }

  h3 {
    display: flex;
    justify-content: space-between;
  }

  small {
    font-size: var(--t-13);
    font-weight: 400;
  }

  .note {
    padding: 0.5rem 0.75rem;
    border-radius: var(--r-m);
    background: var(--raised);
    font-size: var(--t-13);
  }

  .later {
    justify-content: space-between;
    gap: 0.5rem;
    margin-bottom: 0.75rem;
    overflow-wrap: anywhere;
  }

  @media (width < 45em) {
    section {
      flex-grow: 1;
    }
  }
</style>
