<!-- The history of a harm: its events, and what its hosts were waiting for in between. -->
<script lang="ts">
  import type { HarmHistory, HistoryRow } from "../../../engine/types";
  import type { Scene } from "../../../i18n/caption";
  import { differenceOf } from "../../../i18n/differences";
  import { passageText } from "../../../i18n/ending";
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import DifferenceLink from "../../../ui/DifferenceLink.svelte";

  type Props = { scene: Scene; history: HarmHistory; onvisit: (position: number) => void };
  let { scene, history, onvisit }: Props = $props();

  function timeText({ from_us, to_us }: HistoryRow): string {
    if (to_us === null) return formatSeconds(from_us, 1);
    const period = `${(from_us / 1e6).toFixed(1)}–${formatSeconds(to_us, 1)}`;
    return t("why.history.throughout", { period });
  }
</script>

<table data-history>
  <caption>
    {t("why.history")}
  </caption>
  <tbody>
    {#each history.rows as row, index (index)}
      {const time = $derived(timeText(row))}
      <tr class={{ period: row.to_us !== null }}>
        <th scope="row">
          <button
            type="button"
            class="inspector-link"
            aria-label={t("inspector.goTo", { time })}
            onclick={() => onvisit(row.position)}
          >
            {time}
          </button>
        </th>
        <td>
          {passageText(scene, row.statements)}
          <DifferenceLink difference={differenceOf(row.statements)} />
        </td>
      </tr>
    {/each}
  </tbody>
</table>
{#if history.omitted > 0}
  <p class="inspector-note">{t("why.history.omitted", { count: history.omitted })}</p>
{/if}

<style>
  table {
    border-collapse: collapse;
    font-size: var(--t-13);
    line-height: 1.3;
  }

  caption {
    padding-block: 0.25rem;
    font-size: var(--t-14);
    font-weight: 700;
    text-align: start;
  }

  th,
  td {
    padding-block: 0.125rem;
    border-top: 1px solid var(--hair);
    text-align: start;
    vertical-align: top;
  }

  th {
    width: 5.5rem;
    padding-inline-end: 0.5rem;
  }

  td {
    padding-top: 0.3125rem;
    overflow-wrap: anywhere;
  }

  .period td {
    color: var(--muted);
  }

  .inspector-link {
    min-height: 1.5rem;
    font-size: var(--t-12);
    text-align: start;
  }
</style>
