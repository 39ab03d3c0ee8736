<!-- What a running server believes and has, as pairs of name and value, with the names that ZooKeeper has for them. -->
<script lang="ts">
  import type { ServerFrame, ServerState } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import Uncommitted from "./Uncommitted.svelte";
  import { serverName, sidText, spanText, wideText } from "./words";
  import Zxid from "./Zxid.svelte";

  let { server, up, now }: { server: ServerFrame; up: ServerState; now: number } = $props();
  const none = $derived(t("pane.none"));
  const timers = $derived(up.timers.toSorted(([, a], [, b]) => a - b));
</script>

<div class="pane-section">
  <h3>{t("pane.server.election")}</h3>
  <dl class="pane-pairs">
    <dt>{t("pane.server.leader")}</dt><dd>{sidText(up.leader) ?? none}</dd>
    <dt>{t("pane.server.round")}</dt><dd>{wideText(up.round)}</dd>
    <dt>{t("pane.server.vote")}</dt>
    <dd>
      {#if up.vote}
        {sidText(up.vote.leader) ?? none} <Zxid zxid={up.vote.zxid} />
        <span class="muted">{t("pane.server.voteEpoch", { epoch: String(up.vote.peer_epoch) })}</span>
      {:else}{none}{/if}
    </dd>
    <dt>{t("pane.server.epochs")}</dt>
    <dd>{t("pane.server.epochsValue", { accepted: String(up.epochs.accepted), current: String(up.epochs.current) })}</dd>
  </dl>
</div>

{#if timers.length > 0}
  <div class="pane-section">
    <h3>{t("timers.title")}<small>{t("timers.order")}</small></h3>
    <dl class="pane-pairs">
      {#each timers as [alarm, due_us], i (i)}
        <dt>{t("pane.server.timerIn", { time: spanText(Math.max(0, due_us - now)) })}</dt><dd>{t(`timers.${alarm}`)}</dd>
      {/each}
    </dl>
  </div>
{/if}

{#if up.members}
  <div class="pane-section">
    <h3>{t("pane.server.members")}</h3>
    <dl class="pane-pairs">
      <dt>{t("pane.server.version")}</dt><dd><Zxid zxid={up.members.version} /></dd>
      <dt>{t("pane.server.voters")}</dt><dd>{up.members.voters.map(serverName).join(" ")}</dd>
      <dt>{t("pane.server.observers")}</dt><dd>{up.members.observers.map(serverName).join(" ") || none}</dd>
    </dl>
  </div>
{/if}

<div class="pane-section">
  <h3>{t("pane.server.log")}</h3>
  <dl class="pane-pairs">
    <dt>{t("pane.server.lastLogged")}</dt><dd><Zxid zxid={up.last_logged} /></dd>
    <dt>{t("pane.server.lastDurable")}</dt><dd><Zxid zxid={up.last_durable} /></dd>
    <dt>{t("pane.server.lastApplied")}</dt><dd><Zxid zxid={up.last_applied} /></dd>
    <dt>{t("pane.server.lastProcessed")}</dt><dd><Zxid zxid={up.last_processed} /></dd>
    <dt>{t("pane.server.window")}</dt>
    <dd class="window"><Zxid zxid={up.min_committed_log} /> {t("pane.server.windowTo")} <Zxid zxid={up.max_committed_log} /></dd>
    <dt>{t("pane.server.disk")}</dt><dd>{t(`pane.disk.${server.disk}`)}</dd>
  </dl>
  <Uncommitted servers={[server]} />
</div>

{#if up.learners.length > 0}
  <div class="pane-section">
    <h3 id="pane-learners">{t("pane.server.learners")}</h3>
    <table class="pane-table" aria-labelledby="pane-learners">
      <thead>
        <tr>
          <th scope="col">{t("pane.server.learner")}</th>
          <th scope="col">{t("pane.server.learnerState")}</th>
          <th scope="col">{t("pane.server.lastAcked")}</th>
        </tr>
      </thead>
      <tbody>
        {#each up.learners as learner (learner.sid)}
          <tr>
            <td><b>{serverName(learner.sid)}</b></td>
            <td>{t(learner.synced ? "pane.server.synced" : "pane.server.syncing")}</td>
            <td><Zxid zxid={learner.last_acked} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<div class="pane-section">
  <h3>{t("pane.server.more")}</h3>
  <dl class="pane-pairs">
    <dt>{t("pane.server.nodes")}</dt><dd>{up.nodes}</dd>
    <dt>{t("pane.server.watches")}</dt><dd>{up.watches}</dd>
    <dt>{t("pane.server.sessions")}</dt>
    <dd>
      {#each up.sessions as session (session.id)}
        <div>
          <span class="mono">{session.id}</span>
          <small>{t("pane.server.session", { time: spanText(session.timeout_ms * 1000), ephemerals: session.ephemerals })}</small>
        </div>
      {:else}{none}{/each}
    </dd>
  </dl>
</div>

<style>
  .window { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 6px; }
</style>
