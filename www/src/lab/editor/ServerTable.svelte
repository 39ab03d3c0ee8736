<!-- One row of initial state for each server. -->
<script lang="ts">
  import { tick } from "svelte";

  import type { Change, Issue, Setup, Sid } from "../../engine/types";
  import { formatZxid, formatZxidHex } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { SERVERS_MAX } from "../../engine/model/setups/presets";
  import Icon from "../../ui/Icon.svelte";
  import type { Draft } from "./draft.svelte";
  import { issueText } from "./error-messages";
  import StateRemarks from "./StateRemarks.svelte";
  import Switch from "./Switch.svelte";
  import { markUnseen } from "./unseen";
  import ValueField from "./ValueField.svelte";

  let { draft, setup }: { draft: Draft; setup: Setup } = $props();

  const COLUMNS = ["server", "up", "type", "site", "epoch", "zxid", "log"] as const;

  let issue = $state.raw<Issue | null>(null);
  let resizing = Promise.resolve();
  let addButton = $state<HTMLButtonElement>();

  const count = $derived(setup.servers.length);
  const newSite = $derived.by(() => {
    let number = 1;
    while (setup.sites.includes(`dc${number}`)) number += 1;
    return `dc${number}`;
  });

  const names = (sids: Sid[]): string[] => sids.map((sid) => `S${sid}`);

  async function apply(change: Change): Promise<void> {
    issue = await draft.apply(change);
  }

  /** Waits for earlier changes, so that every click counts. */
  function resize(by: number): void {
    resizing = resizing.then(async () => {
      await tick();
      const wanted = count + by;
      if (wanted >= 1 && wanted <= SERVERS_MAX) await apply({ set: "servers", count: wanted });
    });
  }
</script>

<div class="servers">
  <div class="row head" aria-hidden="true">
    {#each COLUMNS as column (column)}<span>{t(`setup.${column}`)}</span>{/each}
  </div>
  {#each setup.servers as { sid, up, observer, site, epoch, last_zxid }, index (sid)}
    {const name = $derived((column: (typeof COLUMNS)[number]) => `S${sid} ${t(`setup.${column}`)}`)}
    <div class="row" role="group" aria-label="S{sid}">
      <b>S{sid}</b>
      <div class="up">
        <small aria-hidden="true">{t("setup.up")}</small>
        <Switch on={up} label={name("up")} onchange={(on) => apply({ set: "up", sid, on })} />
      </div>
      <div class="segment" role="group" aria-label={name("type")}>
        {#each [false, true] as on (on)}
          <button
            aria-pressed={observer === on}
            onclick={() => apply({ set: "observer", sid, on })}
          >
            {t(on ? "setup.observer" : "setup.voter")}
          </button>
        {/each}
      </div>
      <div class="site">
        <small aria-hidden="true">{t("setup.site")}</small>
        <select
          class="input"
          aria-label={name("site")}
          value={site ?? ""}
          onchange={({ currentTarget: { value } }) =>
            apply({ set: "site", sid, name: value || null })
          }
        >
          <option value="">{t("setup.noSite")}</option>
          {#each [...setup.sites, newSite] as value (value)}
            <option {value}>
              {value === newSite ? t("setup.newSite", { name: value }) : value}
            </option>
          {/each}
        </select>
      </div>
      <div>
        <small aria-hidden="true">{t("setup.epoch")}</small>
        <ValueField
          numeric
          label={name("epoch")}
          value={String(epoch)}
          onchange={(text) => draft.apply({ set: "epoch", sid, text })}
        />
      </div>
      <div class="zxid">
        <small aria-hidden="true">{t("setup.zxid")}</small>
        <ValueField
          label={name("zxid")}
          value={last_zxid ? formatZxid(last_zxid) : ""}
          placeholder={t("stage.log.empty")}
          readonly={!setup.logs_editable}
          onchange={(text) => draft.enter({ set: "last-zxid", sid, text })}
        />
        <code class="muted">{last_zxid ? formatZxidHex(last_zxid) : ""}</code>
      </div>
      <div class="log">
        <small aria-hidden="true">{t("setup.log")}</small>
        <ValueField
          label={name("log")}
          value={setup.logs_editable ? (setup.logs[index]?.text ?? "") : ""}
          placeholder={setup.logs_editable ? t("stage.log.empty") : ""}
          readonly={!setup.logs_editable}
          onchange={(text) => draft.enter({ set: "setting", key: `log.${sid}`, text })}
        />
      </div>
      {#if sid === count && count > 1}
        <button
          class="button quiet icon remove"
          aria-label={t("setup.remove", { sid })}
          title={t("setup.remove", { sid })}
          onclick={() => {
            addButton?.focus();
            resize(-1);
          }}
        >
          <Icon name="wipe" size={16} />
        </button>
      {/if}
    </div>
  {/each}
  <div class="foot flex-row">
    <button
      bind:this={addButton}
      class="button"
      aria-disabled={count === SERVERS_MAX}
      onclick={() => resize(1)}
    >
      <Icon name="plus" size={16} />
      {count === SERVERS_MAX ? t("setup.full", { max: SERVERS_MAX }) : t("setup.add")}
    </button>
    <label class="flex-row">
      <Switch
        on={setup.established}
        label={t("setup.established")}
        onchange={(on) => apply({ set: "established", on })}
      />
      {t("setup.established")}
    </label>
  </div>
  <p class="hint muted">{t(setup.logs_editable ? "setup.zxidHint" : "issue.logs-in-script")}</p>
  <div class="remarks" role="status">
    {#each setup.logs_editable ? setup.shared_zxids : [] as shared (formatZxid(shared.zxid))}
      {const zxid = $derived(formatZxid(shared.zxid))}
      {const args = $derived({ zxid, later: names(shared.later), last: names(shared.last_of) })}
      <p class="assumption flex-row" {@attach markUnseen}>
        <span>{t("setup.shared", args)}</span>
        <button
          class="button"
          onclick={() => {
            addButton?.focus();
            void apply({ set: "setting", key: "diverge", text: zxid });
          }}
        >
          {t("setup.diverge", args)}
        </button>
      </p>
    {/each}
    {#if setup.clients > 0 && setup.servers.some(({ last_zxid }) => last_zxid)}
      <p class="assumption flex-row" {@attach markUnseen}>
        <span>{t("setup.sessions", { count: setup.clients })}</span>
        <button
          class="button"
          onclick={() => {
            addButton?.focus();
            void apply({ set: "clients", count: 0 });
          }}
        >
          {t("setup.noClients")}
        </button>
      </p>
    {/if}
    <StateRemarks {draft} />
  </div>
  {#if issue}<p class="text-danger" role="alert">{issueText(issue)}</p>{/if}
</div>

<style>
  .servers {
    display: grid;
    gap: 0.5rem;
    container-type: inline-size;
  }

  .row {
    display: grid;
    grid-template-columns:
      3rem 2.75rem 10rem minmax(0, 7rem) minmax(0, 4rem) minmax(0, 7.5rem)
      minmax(10rem, 1fr) var(--control);
    align-items: start;
    gap: 0.375rem 0.625rem;
  }

  b {
    line-height: var(--control);
  }

  /* Keeps its height when empty, so that the rows do not move under the pointer. */
  code {
    display: block;
    height: 1rem;
    margin-bottom: -0.375rem;
    overflow: hidden;
    font-size: var(--t-12);
    line-height: 1rem;
    text-overflow: ellipsis;
  }

  .head,
  small {
    color: var(--muted);
    font-size: var(--t-13);
    font-weight: 600;
  }

  small {
    display: none;
  }

  .up {
    display: grid;
  }

  .foot,
  label {
    gap: 0.25rem;
  }

  .foot {
    gap: 0.5rem 1.25rem;
    margin-top: 0.25rem;
  }

  .hint {
    font-size: var(--t-13);
  }

  .remarks {
    display: grid;
    gap: 0.5rem;
  }

  .assumption {
    gap: 0.5rem;
    padding: 0.5rem 0.75rem;
    border-radius: var(--r-m);
    background: var(--spot);
  }

  .assumption span {
    flex: 1 1 18rem;
  }

  @container (width < 48rem) {
    .row {
      grid-template-columns: 1.75rem 2.75rem 1fr 4.25rem 1fr var(--control);
      column-gap: 0.375rem;
      padding-bottom: 0.75rem;
      border-bottom: 1px solid var(--hair);
    }

    .head,
    code {
      display: none;
    }

    small {
      display: block;
    }

    .up small {
      margin-bottom: -0.5rem;
      text-align: center;
    }

    b,
    .segment,
    .remove {
      align-self: end;
    }

    .segment {
      grid-column: 3 / 6;
    }

    .site {
      grid-column: 1 / 4;
    }

    .zxid {
      grid-column: 5 / 7;
    }

    .remove {
      grid-area: 1 / 6;
    }

    .log {
      grid-column: 1 / -1;
    }
  }
</style>
