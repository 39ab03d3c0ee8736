<!-- Each call of the run as a bar from its request to its reply. Only their order is to scale. -->
<script lang="ts">
  import type { CallFrame } from "../../../engine/types";
  import { clientName } from "../../../stage/znodes/labels";
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { foldFrames } from "../../../engine/model/record/fold-frames";

  type Interval = { client: string; call: CallFrame; from: number; to: number };

  let { lab }: { lab: LabView } = $props();

  const intervalsAt = foldFrames<Record<string, Interval>>({}, (before, { clients, position }) => {
    const after = { ...before };
    for (const client of clients) {
      for (const call of [...client.done, ...client.pending]) {
        const known = before[call.call];
        if (known?.call.result) continue;
        const from = known?.from ?? position;
        after[call.call] = { client: clientName(client), call, from, to: position };
      }
    }
    return after;
  });

  const intervals = $derived(
    Object.values(intervalsAt(lab, lab.position))
      .filter(({ call }) => call.result)
      .sort((a, b) => a.from - b.from),
  );
  const positions = $derived(intervals.flatMap(({ from, to }) => [from, to]).sort((a, b) => a - b));
  const percent = (position: number): number =>
    (100 * positions.indexOf(position)) / (positions.length - 1);
</script>

<div class="calls">
  {#each intervals as { client, call, from, to } (call.call)}
    <p>
      <b>{client}</b>
      {call.op}
      {call.value && `"${call.value}"`} → <b>{call.found ? `"${call.found}"` : call.result}</b>
    </p>
    <div><div style:margin-inline="{percent(from)}% {100 - percent(to)}%"></div></div>
  {/each}
  <p class="axis muted">{t("lesson.time")} →</p>
</div>

<style>
  .calls {
    display: grid;
    grid-template-columns: auto 1fr;
    align-content: center;
    gap: 1em;
    padding-inline: max(0.75em, 50% - 24em);
    font-size: clamp(0.8125rem, 1.4vw, 1.5rem);
  }

  .calls div {
    height: 1.5em;
    border-radius: 0.25em;
    background: var(--hair);
  }

  .calls div div {
    background: var(--m-client);
  }

  .axis {
    grid-column: 2;
  }
</style>
