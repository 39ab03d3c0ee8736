<!-- The notifications that came to one server, newest first, with what it did about each and why: a click goes to that
     moment. Before them those that are still on their way. -->
<script lang="ts">
  import type { MessageFrame, Narration } from "../core/types";
  import { isBeat } from "../i18n/narrate";
  import { t } from "../i18n/t.svelte";
  import { tell } from "../i18n/tell";
  import type { LabApi } from "../model/api";
  import { partOf, type VotePart } from "./votes";
  import { hostName, serverName, timeText, zxidText } from "./words";

  let { lab, sid }: { lab: LabApi; sid: number } = $props();
  const NEWEST = 12;
  const host = $derived(`s${sid}`);
  const arrived = $derived(lab.notifications(host, NEWEST).reverse());
  const coming = $derived(
    (lab.picture?.flights ?? []).filter(({ flight, lost }) => !lost && flight.to === host && flight.kind === "NOTIFICATION"),
  );

  /** The part of the vote by which it was judged: the last word of the beat's code. */
  const decided = (told: readonly Narration[]): VotePart | null => {
    const judged = told.map((one) => (isBeat(one) && one.host === host ? partOf(one.tells.split(".").at(-1) ?? "") : null));
    return judged.find((part) => part !== null) ?? null;
  };

  const goTo = (position: number): void => {
    lab.pause();
    lab.seekPosition(position);
  };

  const fieldOf = (flight: MessageFrame, name: string) => flight.fields.find((field) => field.name === name)?.value ?? "";
</script>

{#snippet vote(flight: MessageFrame, part: VotePart | null)}
  <span>
    <b>{hostName(flight.from)}</b> {t("pane.notes.votes")}
    <span class="vote" data-about="vote.parts">(<span class:decides={part === "epoch"}>{fieldOf(flight, "peerEpoch")}</span>,
      <span class:decides={part === "zxid"}>{zxidText(flight.zxid) ?? t("pane.none")}</span>,
      <span class:decides={part === "sid"}>{flight.ballot ?? t("pane.none")}</span>)</span>
  </span>
  <span class="of">
    <span lang="en">{fieldOf(flight, "state")}</span> ·
    <span class:decides={part === "round"}>{t("pane.notes.round", { round: fieldOf(flight, "electionEpoch") })}</span>
  </span>
{/snippet}

<div class="pane-section">
  <h3>{t("pane.notes.title", { server: serverName(sid) })}<small>{t("pane.notes.order")}</small></h3>
  {#if arrived.length === 0 && coming.length === 0}
    <p class="muted">{t("pane.notes.empty")}</p>
  {:else}
    <ol>
      {#each coming as { flight, held } (flight.id)}
        <li>
          <span class="when">{t(held ? "pane.notes.held" : "pane.notes.coming")}</span>
          <div class="what">
            {@render vote(flight, null)}
            <button type="button" class="link" onclick={() => lab.select({ kind: "flight", id: flight.id })}>
              {t("pane.notes.select")}
            </button>
          </div>
        </li>
      {/each}
      {#each arrived as { position, at_us, flight, told } (position)}
        <li>
          <button type="button" class="row" title={t("pane.notes.goTo", { time: timeText(at_us) })} onclick={() => goTo(position)}>
            <span class="when">{timeText(at_us)}</span>
            <span class="what">
              {@render vote(flight, decided(told))}
              <span class="muted">{tell(told.filter((one) => one.host === host)).text}</span>
            </span>
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  ol { margin: 0; padding: 0; list-style: none; font-size: var(--t-14); line-height: 1.5; }
  li { border-top: 1px solid var(--hair); }
  li:first-child { border-top: 0; }
  li > div, .row { padding: 7px 0; }
  li:not(:has(> .row)), .row { display: grid; grid-template-columns: 4.75rem minmax(0, 1fr); gap: 8px; }
  .row {
    width: 100%; border: 0; background: none; color: inherit; font: inherit; text-align: start; cursor: pointer; overflow-wrap: anywhere;
  }
  .row:hover { background: var(--raised); }
  .what { display: grid; justify-items: start; min-width: 0; }
  .when, .of { color: var(--muted); }
  .when { white-space: nowrap; }
  li > .when { padding-top: 7px; }
  .of { font-size: var(--t-12); }
  .vote { white-space: nowrap; }
  .decides { text-decoration: underline; text-decoration-thickness: 2px; text-underline-offset: 3px; font-weight: 700; }
  .link {
    min-height: 28px; padding: 0; border: 0; background: none; color: var(--link); font-size: var(--t-14); font-weight: 600;
    text-decoration: underline; cursor: pointer;
  }
  @media (pointer: coarse) { .link { min-height: 44px; } }
</style>
