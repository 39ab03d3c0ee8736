<!-- The teacher's decisions about one student: whom each submission counts for, and the total. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import PointsField from "../playlist/PointsField.svelte";
  import { isOtherAttempt, labelOf, type Member } from "./class-members";
  import { NO_STUDENT, reassign } from "./reassignments";
  import { locateRow } from "./row-statuses";
  import { evidenceOf, type Result } from "./student-results";
  import type { Submission } from "./submissions";
  import type { Gradebook } from "./gradebook";

  type Props = {
    result: Result;
    members: readonly Member[];
    /** The points that the assignment is worth. */
    max: number | undefined;
    gradebook: Gradebook;
    onclose: () => void;
  };
  let { result, members, max, gradebook, onclose }: Props = $props();

  const { member, scored, override, remarks, needsCheck } = $derived(result);
  const submissions = $derived(
    member.submissions.filter(
      ({ status, row }) =>
        status !== "listed" && status !== "attachment" && (status !== "none" || row.line === null),
    ),
  );

  /** Saving waits for the button, because the arrow keys pass through other students. */
  const owners = $state<Record<string, string>>({});
  let total = $derived(override);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    gradebook.setOverride(member.keys, total);
    for (const [key, owner] of Object.entries(owners)) reassign(key, owner || null);
    onclose();
  }

  function accept(): void {
    gradebook.accept(member.keys, evidenceOf(member));
    onclose();
  }

  /** One attempt counts, so choosing it undoes the choice of another of the student's own. */
  function setOwner(submission: Submission, owner: string): void {
    if (owner === member.keys[0]) {
      for (const other of submissions.filter(({ sender }) => sender === member.student)) {
        if ((owners[other.key] ?? choiceOf(other)) === owner) owners[other.key] = "";
      }
    }
    owners[submission.key] = owner;
  }

  function choiceOf({ isReassigned, owner }: Submission): string {
    if (!isReassigned) return "";
    return members.find(({ student }) => student === owner)?.keys[0] ?? NO_STUDENT;
  }
</script>

<Dialog title={labelOf(member)} {onclose}>
  <form class="playlist-stack" {onsubmit}>
    {#if remarks.length > 0}<p class="muted">{remarks.join(" ")}</p>{/if}
    {#if needsCheck && result.total !== null}
      <button type="button" class="button" onclick={accept}>
        {t("mark.edit.accept", { points: result.total })}
      </button>
    {/if}
    {#if submissions.some(isOtherAttempt)}<p>{t("mark.edit.attempt")}</p>{/if}
    {#each submissions as submission, index (index)}
      {const { key, row, claim, status } = $derived(submission)}
      <fieldset class="marking-submission">
        <legend><bdi>{locateRow(row)}</bdi></legend>
        <p>
          <b>{t(`rows.${status}`)}</b>
          {#if claim}· {t("mark.edit.claim", { student: labelOf(claim) })}{/if}
        </p>
        <label class="field">
          {t("mark.edit.owner")}
          <select
            value={owners[key] ?? choiceOf(submission)}
            onchange={({ currentTarget }) => setOwner(submission, currentTarget.value)}
          >
            <option value="">{t("mark.edit.automatic")}</option>
            <option value={NO_STUDENT}>{t("mark.edit.noStudent")}</option>
            {#each members as other (other.keys[0])}
              <option value={other.keys[0]}>{labelOf(other)}</option>
            {/each}
          </select>
        </label>
      </fieldset>
    {/each}
    <PointsField
      label={t("mark.edit.total")}
      value={total}
      {...max !== undefined && { max }}
      fallback={scored?.points ?? undefined}
      onchange={(points) => (total = points)}
    />
    <button class="button primary">{t("mark.edit.save")}</button>
  </form>
</Dialog>
