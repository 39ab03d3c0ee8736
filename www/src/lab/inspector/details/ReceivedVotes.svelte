<!-- The notifications in flight to a server, then those that it has received and what it did about each. -->
<script lang="ts">
  import type { MessageFrame, Narration, Sid, VoteField } from "../../../engine/types";
  import { sentencesFor } from "../../../i18n/caption";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { fieldOf } from "../../../stage/pieces/message";
  import { serverHost } from "../../../engine/model/hosts";
  import TimeLink from "./TimeLink.svelte";
  import VoteValue from "./VoteValue.svelte";

  let { lab, sid }: { lab: LabWith<"player" | "select">; sid: Sid } = $props();

  const LIMIT = 12;

  const host = $derived(serverHost(sid));
  const position = $derived(lab.cursor.position);
  const record = $derived(lab.recording?.record);
  const servers = $derived(lab.picture?.servers ?? []);
  const received = $derived(record?.notifications(host, position, LIMIT).reverse() ?? []);
  const inFlight = $derived(
    lab.picture?.flights.filter(
      ({ flight, lost }) => !lost && flight.to === host && flight.kind === "NOTIFICATION",
    ) ?? [],
  );

  function decidingField(step: number): VoteField | null {
    return lab.frameAt(step)?.compared?.find((decision) => decision.sid === sid)?.field ?? null;
  }

  function outcome(items: readonly Narration[]): string {
    const own = items.filter((item) => item.host === host);
    return sentencesFor({ servers, clients: [], flights: [] }, own)
      .map(({ text }) => text)
      .join(" ");
  }
</script>

{#snippet notification(message: MessageFrame, deciding: VoteField | null)}
  <span>
    <b>{message.from.toUpperCase()}</b>
    {#if message.vote}<VoteValue vote={message.vote} {deciding} />{/if}
    <span class="inspector-note">
      {fieldOf(message, "state")} ·
      <span class={{ deciding: deciding === "round" }}>
        {t("inspector.votes.round", { round: fieldOf(message, "electionEpoch") })}
      </span>
    </span>
  </span>
{/snippet}

{#if received.length === 0 && inFlight.length === 0}
  <p class="muted">{t("inspector.votes.noneReceived")}</p>
{:else}
  <ol class="inspector-list">
    {#each inFlight as { flight, held } (flight.id)}
      <li class="inspector-line">
        {@render notification(flight, null)}
        <button
          type="button"
          class="inspector-link"
          onclick={() => lab.select({ kind: "flight", id: flight.id })}
        >
          {t(held ? "inspector.message.held" : "inspector.message.inFlight")}
        </button>
      </li>
    {/each}
    {#each received as { position, flight, narration } (position)}
      <li>
        <div class="inspector-line">
          {@render notification(flight, decidingField(position))}<TimeLink {lab} {position} />
        </div>
        <p>{outcome(narration)}</p>
      </li>
    {/each}
  </ol>
{/if}

<style>
  li {
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
  }

  .inspector-note {
    display: block;
  }

  .deciding {
    background: var(--spot);
    color: var(--text);
    font-weight: 700;
  }
</style>
