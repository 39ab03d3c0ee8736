<!-- The teacher's decisions about one student: whom each submission counts for, and the total. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import PointsField from "../playlist/PointsField.svelte";
  import { isOtherAttempt, labelOf, type Member } from "./class-members";
  import { NO_STUDENT, reassign } from "./reassignments";
  import { locateRow } from "./row-statuses";
  import type { Result } from "./student-results";
  import type { Submission } from "./submissions";
  import type { Verdicts } from "./verdicts";

  type Props = {
    result: Result;
    members: readonly Member[];
    /** The points that the assignment is worth. */
    max: number | undefined;
    verdicts: Verdicts;
    onclose: () => void;
  };
  let { result, members, max, verdicts, onclose }: Props = $props();

  const { member, scored, remarks, needsCheck } = $derived(result);
  const submissions = $derived(
    member.submissions.filter(
      ({ status, row }) =>
        status !== "listed" && status !== "attachment" && (status !== "none" || row.line === null),
    ),
  );

  /** Saving waits for the button, because the arrow keys pass through other students. */
  const owners = $state<Record<string, string>>({});
  /** A total that no longer applies is offered again, so that saving confirms it. */
  const earlierTotal = $derived.by(() => {
    const ruling = verdicts.on(member)?.ruling;
    return typeof ruling === "number" ? ruling : undefined;
  });
  let total = $derived(earlierTotal);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (total !== undefined || earlierTotal !== undefined) verdicts.rule(member, total ?? null);
    for (const submission of submissions) {
      const owner = owners[submission.key];
      if (owner !== undefined) reassign(submission, owner || null);
    }
    onclose();
  }

  function accept(): void {
    verdicts.rule(member, "accepted");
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
