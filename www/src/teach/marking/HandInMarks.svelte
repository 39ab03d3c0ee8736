<!-- Marks each assignment, and reports the codes whose assignment is unknown. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import { groupBy } from "../../engine/model/group-by";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import type { Article } from "../../manual/texts";
  import { download, fileName } from "../../ui/download";
  import AssignmentMarks from "./AssignmentMarks.svelte";
  import type { Assignment } from "./assignments";
  import { formatMarking } from "./marking-file";
  import { rememberAssigned } from "../playlist/drafts";
  import { VariantSolver } from "../playlist/variant-solver";
  import type { Ledger } from "./class-ledger";
  import { handInsOf, type Row } from "./find-codes-in-rows";
  import { loadSolutions } from "./solution-cache";

  type Props = {
    rows: readonly Row[];
    assignments: readonly Assignment[];
    ledger: Ledger;
    scenarios: readonly Article[];
  };
  let { rows, assignments, ledger, scenarios }: Props = $props();

  const client = spareCore();
  onDestroy(() => client.close());
  const solver = new VariantSolver(client, loadSolutions());

  const findings = $derived(rows.flatMap((row) => row.findings));
  const links = $derived(findings.flatMap((one) => (one.is === "exercise" ? one.link : [])));
  const unknown = $derived(
    [...groupBy(rows.flatMap(handInsOf), ({ assignment }) => assignment)].filter(
      ([id]) => !ledger.assignments.flat().includes(id),
    ),
  );

  /** Once it is stored, the exercise is among the `assignments`. */
  async function findExercise(id: string): Promise<boolean> {
    const playlist = await solver.findExercise(id, links);
    if (playlist) rememberAssigned(playlist);
    return playlist !== undefined;
  }

  function save(title: string): void {
    download(
      fileName(title, "marking.json"),
      formatMarking(assignments, ledger),
      "application/json",
    );
  }
</script>

{#each unknown as [id, codes] (id)}
  {#await findExercise(id) then isFound}
    {#if !isFound}
      {const students = $derived([...new Set(codes.map(({ student }) => student))])}
      <p class="playlist-card text-danger" role="alert">
        {t("mark.unknown", { count: students.length, student: students[0] ?? "" })}
      </p>
    {/if}
  {/await}
{/each}
{#each assignments as assignment (assignment[0].id)}
  <AssignmentMarks {assignment} {assignments} {ledger} {solver} {scenarios} onsave={save} />
{/each}
