<!-- The ballots of a Paxos run, with each acceptor's responses. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { called, serverHost } from "../../../engine/model/hosts";
  import { formatBallot } from "../../../stage/ensemble/paxos-figure";
  import { ballotsAt } from "../../../engine/model/record/ballots";
  import TimeLink from "./TimeLink.svelte";

  let { lab }: { lab: LabWith<"player" | "select"> } = $props();

  const position = $derived(lab.cursor.position);
  const servers = $derived(lab.picture?.servers ?? []);
  const rows = $derived(ballotsAt(lab, position));
  const acceptors = $derived(
    servers.filter(({ paxos }) => paxos?.acceptor).map(({ sid }) => serverHost(sid)),
  );
  /** More than one value is chosen only if an invariant is violated. */
  const chosenValues = $derived(
    new Set(rows.filter(({ chosen }) => chosen !== null).map(({ value }) => value ?? "")),
  );

  const learnersOf = (value: string): string[] =>
    servers.flatMap(({ paxos }) => (paxos?.up?.learned === value ? paxos.name : []));
</script>

{#if rows.length === 0}
  <p class="muted">{t("inspector.ballots.none")}</p>
{:else}
  <div class="inspector-card">
    {#each chosenValues as value (value)}
      {const names = $derived(learnersOf(value))}
      <p>
        <b>{t("inspector.ballots.isChosen", { value })}</b>
        {names.length > 0
          ? t("inspector.ballots.learned", { names })
          : t("inspector.ballots.notLearned")}
      </p>
    {:else}
      <p>{t("inspector.ballots.notChosen")}</p>
    {/each}
  </div>
  {#each
    rows as { ballot, position, value, adopted, responses, chosen } (formatBallot(ballot, servers))
  }
    <div>
      <div class="inspector-line">
        <span>
          <b>{formatBallot(ballot, servers)}</b>
          {value === null
            ? t("inspector.ballots.preparing")
            : t(adopted ? "inspector.ballots.adopts" : "inspector.ballots.proposes", { value })}
          {#if chosen !== null}<b class="text-ok">{t("inspector.ballots.chosen")}</b>{/if}
        </span>
        <TimeLink {lab} {position} />
      </div>
      <ul class="plain-list">
        {#each acceptors as host (host)}
          {const response = $derived(responses.find(({ sid }) => serverHost(sid) === host))}
          {const { promised, reported, accepted, rejected }: Partial<NonNullable<typeof response>> =
            $derived(response ?? {})}
          <li class={{ silent: !response }}>
            <b>{called(host, servers)}</b>
            {#if promised}<span>{t("inspector.ballots.promised")}</span>{/if}
            {#if reported}
              <span class="muted">
                {t("inspector.ballots.reported", {
                  value: reported.value,
                  ballot: formatBallot(reported.ballot, servers),
                })}
              </span>
            {/if}
            {#if accepted}<b class="text-ok">{t("inspector.ballots.accepted")}</b>{/if}
            {#if rejected}<b class="text-danger">{t("inspector.ballots.rejected")}</b>{/if}
            {#if !response}{t("inspector.ballots.noResponse")}{/if}
          </li>
        {/each}
      </ul>
    </div>
  {/each}
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(4.5rem, 1fr));
    gap: 0.25rem;
  }

  li {
    display: grid;
    align-content: start;
    padding: 0.25rem 0.125rem;
    border: 1px solid var(--hair);
    border-radius: 0.5rem;
    background: var(--raised);
    font-size: var(--t-12);
    text-align: center;
  }

  .silent {
    background: none;
    color: var(--muted);
  }
</style>
