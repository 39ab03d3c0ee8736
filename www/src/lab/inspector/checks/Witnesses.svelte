<!-- The evidence of a violation. Each item seeks to its step and selects its message or server. -->
<script lang="ts">
  import { formatSeconds, formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import type { Selection } from "../../../engine/model/picture/picture";
  import { messageRoute, messageTitle, serverName } from "../names";
  import { goTo } from "../navigation";
  import type { Violation } from "./violations";

  type Props = {
    lab: LabWith<"player" | "select">;
    violation: Violation;
    /** Called before the cursor moves. */
    onfollow: () => void;
  };
  let { lab, violation, onfollow }: Props = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const selectedId = $derived(lab.selection?.kind === "flight" ? lab.selection.id : null);
  const sid = $derived(violation.report.servers[0]);
  const timeOf = (position: number): string => formatSeconds(lab.frameAt(position)?.at_us ?? 0);

  function follow(position: number, selection: Selection): void {
    onfollow();
    goTo(lab, position, selection);
  }
</script>

<ul class="plain-list" aria-label={t("checks.witnesses", { id: violation.report.invariant })}>
  {#each violation.messages as { role, position, message } (message.id)}
    <li>
      <button
        type="button"
        data-witness={role}
        aria-current={selectedId === message.id}
        onclick={() => follow(position, { kind: "flight", id: message.id })}
      >
        <span class={["role", { guilty: role === "early" || role === "wrong" }]}>
          {t(`checks.witness.${role}`)}
        </span>
        <b>
          {messageTitle(message)}
          <span class="route">{messageRoute({ servers, clients }, message)}</span>
        </b>
        <time>{timeOf(position)}</time>
      </button>
    </li>
  {/each}
  {#if violation.transaction}
    {const { zxid, sid, position, replicas } = $derived(violation.transaction)}
    <li>
      <button
        type="button"
        data-witness="record"
        onclick={() => follow(position, { kind: "server", sid })}
      >
        <span class="role">{t("checks.witness.transaction")}</span>
        <b>{t("checks.logged", { zxid: formatZxid(zxid), server: serverName(sid) })}</b>
        <time>{timeOf(position)}</time>
        {#if replicas.length > 0}
          <small>
            {t("checks.replicas", {
              list: replicas.map(({ sid, state }) =>
                t("checks.replica", {
                  server: serverName(sid),
                  state: t(`inspector.entry.${state}`),
                }),
              ),
            })}
          </small>
        {/if}
      </button>
    </li>
  {/if}
  <li>
    <button
      type="button"
      data-witness="step"
      onclick={() => follow(violation.position, sid === undefined ? null : { kind: "server", sid })}
    >
      <span class="role">{t("checks.witness.step")}</span>
      <b>{t("checks.position", { position: violation.position })}</b>
      <time>{timeOf(violation.position)}</time>
    </button>
  </li>
</ul>

<style>
  ul {
    display: grid;
    gap: 0.375rem;
  }

  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 0.5rem;
    width: 100%;
    min-height: var(--control);
    padding: 0.3125rem 0.625rem;
    border: 1px solid var(--peg);
    border-radius: 0.625rem;
    background: var(--surface);
    text-align: start;
    cursor: pointer;
  }

  button:hover {
    border-color: var(--line);
  }

  button[aria-current="true"] {
    border-color: var(--ring);
    box-shadow: 0 0 0 1px var(--ring);
  }

  b,
  small {
    grid-column: 1 / -1;
  }

  b {
    color: var(--link);
  }

  .role,
  time,
  small {
    color: var(--muted);
    font-size: var(--t-12);
  }

  .guilty {
    color: var(--danger);
    font-weight: 700;
  }

  .route {
    margin-inline-start: 0.25rem;
    color: var(--text);
    font-weight: 500;
    white-space: nowrap;
  }

  time {
    grid-area: 1 / 2;
  }
</style>
