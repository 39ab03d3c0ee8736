<!-- The outcomes of two runs at one simulated time, and the first step in which they differ. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import type { Difference } from "../../engine/model/reruns/comparison";
  import { formatTime } from "./names";
  import type { OutcomeRow } from "./outcome-rows";
  import { narrationText } from "./event-rows";

  type Props = {
    lab: LabView;
    at_us: number;
    name: string;
    /** The heading of the other run's column. */
    other: Snippet;
    rows: readonly OutcomeRow[];
    /** Empty until both runs are known. */
    differences: readonly (Difference | null)[];
    ongo: (side: number, position: number) => void;
  };
  let { lab, at_us, name, other, rows, differences, ongo }: Props = $props();

  const texts = $derived(
    differences.map((difference) => (difference ? narrationText(lab, difference.narration) : "")),
  );
  /** The time by which the other run is later, if it differs only in that. */
  const delay_us = $derived.by(() => {
    const [own, theirs] = differences;
    return own && theirs && texts[0] && texts[0] === texts[1] ? theirs.at_us - own.at_us : 0;
  });
</script>

<table>
  <caption class="visually-hidden">
    {t("diagram.outcome.title")}
  </caption>
  <thead>
    <tr>
      <th scope="col" class="time">{t("diagram.outcome.at", { time: formatTime(at_us) })}</th>
      <th scope="col"><bdi>{name}</bdi> <span class="chip">{t("diagram.current")}</span></th>
      <th scope="col">{@render other()}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { name, cells, differs } (name)}
      <tr class={{ differs }}>
        <th scope="row">
          {name}
          {#if differs}<b role="img" aria-label={t("diagram.outcome.differs")}>≠</b>{/if}
        </th>
        {#each cells as { text, note, danger }, side (side)}
          <td><span class={{ danger }}>{text}</span> <small class="muted">{note}</small></td>
        {/each}
      </tr>
    {/each}
    {#if differences.length > 0}
      <tr>
        <th scope="row">{t("diagram.difference")}</th>
        {#if differences.every((difference) => !difference)}
          <td colspan="2" class="muted">{t("diagram.noDifference")}</td>
        {:else}
          {#each differences as difference, side (side)}
            <td>
              {#if difference}
                {const { position, at_us, breaks } = $derived(difference)}
                <button class="plain-button" onclick={() => ongo(side, position)}>
                  <u>{formatTime(at_us)}</u>
                  {#if side === 1 && delay_us !== 0}
                    {t(delay_us > 0 ? "diagram.difference.later" : "diagram.difference.earlier", {
                      duration: formatTime(Math.abs(delay_us)),
                    })}
                  {:else}
                    {texts[side]}
                  {/if}
                  {#if breaks.length > 0}
                    <b class="danger">{t("diagram.violates", { invariants: breaks })}</b>
                  {/if}
                </button>
              {:else}
                <span class="muted">{t("diagram.difference.absent")}</span>
              {/if}
            </td>
          {/each}
        {/if}
      </tr>
    {/if}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    background: var(--surface);
    font-size: var(--t-13);
    line-height: 1.3;
  }

  tr {
    border-bottom: 1px solid var(--hair);
  }

  th,
  td {
    padding: 0.1875rem 0.5rem;
    text-align: start;
    overflow-wrap: anywhere;
  }

  th:first-child {
    width: 9.5rem;
    padding-left: 0.875rem;
  }

  .time {
    font-variant-numeric: tabular-nums;
  }

  tbody th {
    color: var(--muted);
    font-weight: 600;
  }

  .differs {
    background: var(--sel);
  }

  .differs th,
  .differs span {
    color: var(--text);
    font-weight: 700;
  }

  td > span,
  bdi {
    margin-right: 0.25rem;
  }

  .chip {
    padding-block: 0;
  }

  small {
    display: inline-block;
    font-size: var(--t-12);
  }

  td .danger.danger {
    color: var(--danger);
  }

  button {
    min-height: 1.5rem;
  }

  u {
    color: var(--link);
    font-weight: 600;
    text-underline-offset: 0.1875rem;
  }

  @media (pointer: coarse) {
    button {
      min-height: 2.75rem;
    }
  }

  @media (width < 45em) {
    th,
    td {
      padding-inline: 0.25rem;
    }

    th:first-child {
      width: 5.25rem;
      padding-left: 0.5rem;
    }
  }
</style>
