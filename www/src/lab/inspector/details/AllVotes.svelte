<!-- Every server's tally, side by side. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { formatRound, serverName } from "../names";
  import { sections } from "../sections.svelte";
  import VoteTally from "./VoteTally.svelte";
  import VoteValue from "./VoteValue.svelte";

  let { lab }: { lab: LabWith<"select"> } = $props();

  const servers = $derived(lab.picture?.servers ?? []);

  function open(sid: number): void {
    lab.select({ kind: "server", sid });
    sections.reveal("server.election");
  }
</script>

<p class="inspector-note">{t("inspector.votes.hint")}</p>
<ul class="inspector-list">
  {#each servers as { sid, up } (sid)}
    <li class="inspector-list">
      <div class="inspector-line">
        <span>
          <button type="button" class="inspector-link" onclick={() => open(sid)}>
            {serverName(sid)}
          </button>
          {#if up?.vote}<VoteValue vote={up.vote} />{/if}
        </span>
        <span class="inspector-note">
          {up
            ? `${up.role.toUpperCase()} · ${t("inspector.votes.round", { round: formatRound(up.round) })}`
            : t("inspector.slot.down")}
        </span>
      </div>
      {#if up && up.tally.length > 0}<VoteTally {lab} {sid} {up} />{/if}
    </li>
  {/each}
</ul>

<style>
  li {
    gap: 0.375rem;
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
  }
</style>
