<!-- How many rows were read, and what became of each. -->
<script lang="ts">
  import { groupBy } from "../../engine/model/group-by";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import ClassTable from "./ClassTable.svelte";
  import { saveCsv } from "../../ui/csv-encoding";
  import type { Entry } from "./class-ledger";
  import { labelOf } from "./class-members";
  import { explainStatus, isProblem, placeOf, type Status, STATUSES } from "./row-statuses";
  import { describeDefects } from "./table-defects";

  let { entries }: { entries: readonly Entry[] } = $props();

  const ROWS_SHOWN = 1000;

  let chosen = $state<Status | null>(null);

  const groups = $derived(groupBy(entries, ({ status }) => status));
  const present = $derived(STATUSES.filter((status) => groups.has(status)));
  const filter = $derived(chosen && groups.has(chosen) ? [chosen] : present.filter(isProblem));
  const shown = $derived(filter.flatMap((status) => groups.get(status) ?? []));
  const defects = $derived(describeDefects(entries.map(({ row }) => row)));
  const head = $derived([t("rows.place"), t("rows.label"), t("rows.student"), t("rows.status")]);

  const distinct = (texts: readonly string[]): string[] => [...new Set(texts)];

  function cellsOf({ row, status, submissions }: Entry) {
    const students = submissions.flatMap(({ claim }) => (claim ? labelOf(claim) : []));
    const related = submissions.flatMap((one) => (one.status === status ? one.related : []));
    return [
      { value: placeOf(row) },
      { value: row.label },
      { value: distinct(students).join("; ") },
      {
        value: t(`rows.${status}`),
        note: explainStatus(status, related),
        tone: isProblem(status) && status !== "repeated" ? "text-danger" : undefined,
      },
    ];
  }

  function save(): void {
    const rows = entries
      .map(cellsOf)
      .map((cells) => [...cells.map(({ value }) => value), cells.at(-1)?.note ?? ""]);
    saveCsv("submissions.csv", [[...head, t("mark.remarks")], ...rows]);
  }
</script>

<section class="playlist-card marking-ledger">
  <div class="playlist-row">
    <h2 class="playlist-grow" aria-live="polite">{t("rows.count", { count: entries.length })}</h2>
    <button class="button" onclick={save}>
      <Icon name="download" size={16} />{t("rows.save")}
    </button>
  </div>
  {#each defects as defect (defect)}<p class="text-danger" role="alert">{defect}</p>{/each}
  <div class="playlist-row" role="group" aria-label={t("rows.filter")}>
    {#each present as status (status)}
      <button
        class="button"
        aria-pressed={chosen === status}
        onclick={() => (chosen = chosen === status ? null : status)}
      >
        {t(`rows.${status}`)}
        <b class={{ "text-danger": isProblem(status) && status !== "repeated" }}>
          {groups.get(status)?.length}
        </b>
      </button>
    {/each}
  </div>
  {#if shown.length > 0}
    <ClassTable
      label={t("rows.table")}
      {head}
      rows={shown.slice(0, ROWS_SHOWN).map(cellsOf)}
      presorted
    />
    {#if shown.length > ROWS_SHOWN}<p class="muted">{t("rows.more", { max: ROWS_SHOWN })}</p>{/if}
  {/if}
</section>
