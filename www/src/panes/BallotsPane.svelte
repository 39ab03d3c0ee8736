<!-- Paxos: each number so far, and what each acceptor answered to it. -->
<script lang="ts">
  import type { Ballot } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { called, serverHost } from "../model/hosts";
  import { numberTag } from "../pieces/chip";
  import Piece from "../pieces/Piece.svelte";
  import { estimate } from "../pieces/text";
  import { ballotsAt } from "./ballots";
  import When from "./When.svelte";

  let { lab }: { lab: LabApi } = $props();
  const servers = $derived(lab.picture?.servers ?? []);
  const position = $derived(lab.cursor.position);
  const rows = $derived(ballotsAt(lab, position));
  const acceptors = $derived(servers.filter(({ paxos }) => paxos?.acceptor).map(({ sid }) => serverHost(sid)));
  /** One, unless the protocol is broken. */
  const values = $derived(new Set(rows.filter(({ chosen }) => chosen !== undefined).map(({ value }) => value ?? "")));
  const knowing = (value: string): string[] => servers.flatMap(({ paxos }) => (paxos?.up?.learned === value ? paxos.name : []));
  const words = ({ round, proposer }: Ballot): string => `${round}·${called(serverHost(proposer), servers)}`;
</script>

<section class="pane-body" aria-label={t("tab.ballots")}>
  <h2 id="pane-ballots">{t("ballots.title")}</h2>
  {#if rows.length === 0}
    <p class="pane-empty">{t("ballots.none")}</p>
  {:else}
    <div class="pane-card">
      {#each values as value (value)}
        {@const names = knowing(value)}
        <p><b>{t("ballots.isChosen", { value })}</b> {names.length > 0 ? t("ballots.known", { names }) : t("ballots.unknown")}</p>
      {:else}
        <p>{t("ballots.open")}</p>
      {/each}
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keys) -->
    <div class="region" role="region" aria-labelledby="pane-ballots" tabindex="0">
      <table>
        <thead><tr>{#each acceptors as host (host)}<th scope="col">{called(host, servers)}</th>{/each}</tr></thead>
        {#each rows as { ballot, position, value, adopted, answers, chosen } (words(ballot))}
          <tbody>
            <tr>
              <th scope="rowgroup" colspan={acceptors.length}>
                <div class="pane-line">
                  <span>
                    <Piece piece={numberTag(words(ballot), ballot.round, estimate)} label={words(ballot)} />
                    {value === undefined ? t("ballots.noValue") : t(adopted ? "ballots.adopts" : "ballots.proposes", { value })}
                    {#if chosen !== undefined}<b class="yes">{t("ballots.chosen")}</b>{/if}
                  </span>
                  <When {lab} {position} />
                </div>
              </th>
            </tr>
            <tr>
              {#each acceptors as host (host)}
                {@const { promised, reported, accepted, refused } = answers[host] ?? {}}
                <td class:silent={!answers[host]}>
                  {#if promised}<div>{t("ballots.promised")}</div>{/if}
                  {#if reported}<div class="muted">{t("ballots.reported", { value: reported.value, ballot: words(reported.ballot) })}</div>{/if}
                  {#if accepted}<div class="yes">{t("ballots.accepted")}</div>{/if}
                  {#if refused}<div class="no">{t("ballots.refused")}</div>{/if}
                  {#if !answers[host]}{t("ballots.silent")}{/if}
                </td>
              {/each}
            </tr>
          </tbody>
        {/each}
      </table>
    </div>
  {/if}
</section>

<style>
  .region { margin-inline: -4px; overflow-x: auto; }
  table { width: 100%; border-collapse: separate; border-spacing: 4px; font-size: var(--t-14); }
  tbody th { padding: 8px 0 2px; font-weight: 400; text-align: start; }
  td {
    width: 1%; min-width: 4.5rem; padding: 6px 2px; border: 1.5px solid var(--hair); border-radius: var(--r-m); background: var(--raised);
    font-size: var(--t-12); line-height: 1.45; text-align: center; overflow-wrap: anywhere;
  }
  .silent { border-style: dashed; background: none; color: var(--muted); }
  .yes { color: var(--ok); font-weight: 750; }
  .no { color: var(--danger); font-weight: 750; }
</style>
