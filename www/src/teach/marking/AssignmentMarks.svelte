<!-- Marks the codes for one assignment. Withheld results need the key. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import LoadError from "../../ui/LoadError.svelte";
  import { isStudentCopy } from "../../ui/single-file";
  import { playlistTitle } from "../playlist/items";
  import KeyForm from "../playlist/KeyForm.svelte";
  import { isReleasedDigest, storedKey } from "../playlist/withheld-results-key";
  import type { VariantSolver } from "../playlist/variant-solver";
  import { type Assignment, type Version, versionIds } from "./assignments";
  import AssignmentVersions from "./AssignmentVersions.svelte";
  import type { Ledger } from "./class-ledger";
  import { membersOf } from "./class-members";
  import { Gradebook } from "./gradebook";
  import ClassResults from "./ClassResults.svelte";
  import { convertReleasedVerdicts } from "./released-verdicts";
  import { type MarkedMember, markMember } from "./student-results";
  import { saveSolutions } from "./solution-cache";

  type Props = {
    assignment: Assignment;
    /** All assignments on the page. */
    assignments: readonly Assignment[];
    ledger: Ledger;
    solver: VariantSolver;
    scenarios: readonly Article[];
    onsave: (title: string) => void;
  };
  let { assignment, assignments, ledger, solver, scenarios, onsave }: Props = $props();

  /** This many ids are marked without the key, if release 23c4f9b2 made the assignment. */
  const CLASS_MIN = 10;

  let finished = $state.raw<{ marked: MarkedMember[]; gradebook: Gradebook; ledger: Ledger }>();
  let done = $state(0);
  let hasFailed = $state(false);

  const title = $derived(playlistTitle(assignment[0].playlist));
  const members = $derived(membersOf(ledger, versionIds(assignment)));
  const isMarking = $derived(!finished || done < members.length);
  const keys = $derived([...new Set(assignment.flatMap((version) => keyOf(version) ?? []))]);
  const lockedBy = $derived(assignment.find(isLocked)?.playlist.withheld);

  function keyOf({ playlist: { withheld } }: Version): string | null {
    return withheld ? storedKey("teacher", withheld) : null;
  }

  function isLocked(version: Version): boolean {
    const { withheld } = version.playlist;
    if (!withheld || keyOf(version)) return false;
    if (!isReleasedDigest(withheld) || isStudentCopy()) return true;
    return new Set(assignment.flatMap(({ students }) => [...students])).size < CLASS_MIN;
  }

  async function markAll(isCurrent: () => boolean): Promise<void> {
    const gradebook = new Gradebook(...assignment.map(({ playlist }) => playlist));
    const marked: MarkedMember[] = [];
    for (const member of members) {
      marked.push(await markMember(member, assignment, solver));
      if (!isCurrent()) return;
      done = marked.length;
    }
    convertReleasedVerdicts(gradebook.versions, members);
    finished = { marked, gradebook, ledger };
    saveSolutions(solver.solutions);
  }

  $effect(() => {
    if (lockedBy) return;
    let isCurrent = true;
    done = 0;
    hasFailed = false;
    markAll(() => isCurrent).catch(() => (hasFailed = isCurrent));
    return () => (isCurrent = false);
  });
</script>

<section class="playlist-card marking-class" tabindex="-1">
  <h2 dir="auto">{title}</h2>
  <AssignmentVersions {assignment} {assignments} />
  {#if lockedBy}
    <p>{t(keys.length > 0 ? "mark.locked.another" : "mark.locked")}</p>
    {#key lockedBy}<KeyForm owner="teacher" digest={lockedBy} />{/key}
  {:else if hasFailed}
    <LoadError />
  {:else}
    {#if isMarking}
      <label class="field">
        {t("mark.progress", { done, all: members.length })}
        <progress value={done} max={members.length}></progress>
      </label>
    {/if}
    <!-- The earlier results stay while the class is marked again, so that an open dialog does too. -->
    {#if finished}
      {#if keys.length > 0}
        <p>{t("mark.release")} <b class="mono" data-key>{keys.join(", ")}</b></p>
      {/if}
      <ClassResults
        {title}
        {...finished}
        isStale={isMarking}
        {scenarios}
        onsave={() => onsave(title)}
      />
    {/if}
  {/if}
</section>
