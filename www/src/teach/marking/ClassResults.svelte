<!-- The results of a marked class: the weights, the written answers, common mistakes and every student. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import { groupBy } from "../../engine/model/group-by";
  import { itemTitle } from "../playlist/items";
  import { commonMistakes } from "./common-mistakes";
  import { roundPoints, weightOf } from "../playlist/mark-answer";
  import { taskOf } from "../playlist/versions";
  import PointsField from "../playlist/PointsField.svelte";
  import { hasUnsaved } from "../playlist/cross-tab-storage.svelte";
  import { labelOf } from "./class-members";
  import ClassTable from "./ClassTable.svelte";
  import type { Ledger } from "./class-ledger";
  import MarkDownloads from "./MarkDownloads.svelte";
  import { pointsOf, reportedItems } from "./marks-csv";
  import StudentDialog from "./StudentDialog.svelte";
  import { type MarkedMember, numbersOf, type Result, resultOf } from "./student-results";
  import type { Gradebook, Score, ScoredStudent } from "./gradebook";
  import { Verdicts } from "./verdicts";
  import WrittenAnswers from "./WrittenAnswers.svelte";

  type Props = {
    title: string;
    gradebook: Gradebook;
    ledger: Ledger;
    marked: readonly MarkedMember[];
    /** True while newer results are being computed. */
    isStale: boolean;
    scenarios: readonly Article[];
    onsave: () => void;
  };
  let { title, gradebook, ledger, marked, isStale, scenarios, onsave }: Props = $props();

  const MISTAKES_SHOWN = 6;
  const NAMES_SHOWN = 10;
  const TONES: Partial<Record<Score["state"], string>> = {
    right: "text-ok",
    wrong: "text-danger",
    unanswered: "muted marking-state",
    pending: "marking-state",
  };

  let editedKey = $state<string>();

  const members = $derived(marked.map(({ member }) => member));
  const verdicts = $derived(new Verdicts(gradebook.versions, members));
  const results = $derived(marked.map((one) => resultOf(one, gradebook, verdicts.on(one.member))));
  const students = $derived(results.flatMap(({ scored }) => scored ?? []));
  const withTotal = $derived(results.filter(({ scored, total }) => scored || total !== null));
  const indexes = $derived(reportedItems(students));
  const mistakes = $derived(commonMistakes(students, MISTAKES_SHOWN));
  const maximums = $derived([...new Set(students.map(({ of }) => of))].sort((a, b) => a - b));
  const remarked = $derived(
    results.filter(({ needsCheck }) => needsCheck).map(({ member }) => labelOf(member)),
  );
  const edited = $derived(results.find(({ member }) => member.keys[0] === editedKey));
  const pending = $derived(
    students.flatMap(({ scores }) => scores).filter(({ state }) => state === "pending").length,
  );

  function titleOf(index: number): string {
    const item = gradebook.columns[index]?.item;
    return `${index + 1}. ${item ? itemTitle(item, scenarios) : ""}`;
  }

  /** Groups the students who have a written question in this column by its wording. */
  function writersOf(index: number) {
    const writers = results.flatMap(({ member, scored }) => {
      if (!scored?.items[index]?.variant?.isOpen) return [];
      const place = gradebook.columns[index]?.places.get(scored.assignment);
      return place ? { ...scored, member, item: place.item } : [];
    });
    return groupBy(writers, ({ item }) => taskOf(item));
  }

  /** Undefined if the versions give an item different points, so that entering either is a change. */
  function commonWeight(index: number): number | undefined {
    const weights = students.flatMap(({ items, scores }) =>
      items[index]?.variant ? (scores[index]?.of ?? []) : [],
    );
    return new Set(weights).size === 1 ? weights[0] : undefined;
  }

  function meanOf(points: readonly (number | null)[]): number | null {
    const known = points.filter((one) => one !== null);
    return known.length > 0 ? roundPoints(known.reduce((a, b) => a + b) / known.length) : null;
  }

  function meanNote(index: number): string {
    const mean = meanOf(students.map(({ scores }) => pointsOf(scores[index])));
    return mean === null ? "" : t("mark.mean", { mean });
  }

  function cellOf({ scores, items }: ScoredStudent, index: number) {
    const { state = "unmarked", open = 0 } = scores[index] ?? {};
    const item = items[index];
    const isBegun = open > 0 && state !== "unanswered";
    return {
      value: state === "unanswered" ? null : pointsOf(scores[index]),
      ...(state === "changed" && { text: "?" }),
      ...((state === "unanswered" || state === "pending") && { text: t(`mark.${state}`) }),
      tone: TONES[state],
      note: [
        isBegun && t("mark.open", { count: open }),
        !item?.variant?.isOpen && item?.answer.reason,
      ]
        .filter(Boolean)
        .join("\n"),
    };
  }

  /** A wide table scrolls, so the total says what it still lacks. */
  function totalNote({ scored, override, remarks }: Result): string {
    const items = numbersOf(scored?.scores ?? [], ({ state }) => state === "pending");
    const lacksPoints = items.length > 0 && override === undefined;
    return [...(lacksPoints ? [t("mark.pending.items", { items })] : []), ...remarks].join("\n");
  }

  function rowOf(result: Result) {
    const { member, scored, total } = result;
    const of = scored?.of ?? students[0]?.of ?? "?";
    const action = {
      label: t("mark.edit"),
      name: t("mark.edit.student", { student: labelOf(member) }),
      onclick: () => (editedKey = member.keys[0]),
    };
    return [
      { value: member.id || null },
      { value: member.name },
      {
        value: total,
        text: scored || total !== null ? `${total ?? "?"}/${of}` : "–",
        note: totalNote(result),
        action,
      },
      ...indexes.map((index) => (scored ? cellOf(scored, index) : { value: null })),
    ];
  }
</script>

<p role="status">
  {t("mark.summary", {
    count: withTotal.length,
    mean: meanOf(withTotal.map(({ total }) => total)) ?? "?",
  })}
  {#if results.length > withTotal.length}
    {t("mark.absent", {
      count: results.length - withTotal.length,
    })}
  {/if}
  {#if pending > 0}{t("mark.provisional", { count: pending })}{/if}
</p>
<MarkDownloads {title} {results} {ledger} disabled={isStale} {onsave} />
{#if maximums.length > 1}
  <p class="text-danger" role="alert">{t("mark.maximums", { points: maximums.map(String) })}</p>
{/if}
{#if remarked.length > 0}
  <p class="text-danger" role="alert">
    {remarked.length > NAMES_SHOWN
      ? t("mark.check", { count: remarked.length })
      : t("mark.check.names", { names: remarked })}
  </p>
{/if}
{#if hasUnsaved()}<p class="text-danger" role="alert">{t("mark.unsaved")}</p>{/if}
<details class="marking-weights">
  <summary>{t("mark.weights")}</summary>
  <div class="playlist-plans">
    {#each indexes as index (index)}
      {const variant = $derived(students.map(({ items }) => items[index]?.variant).find(Boolean))}
      <PointsField
        label={titleOf(index)}
        value={commonWeight(index)}
        fallback={weightOf(gradebook.columns[index]?.item, variant)}
        onchange={(points) => gradebook.setWeight(index, points)}
      />
    {/each}
  </div>
</details>
{#each indexes as index (index)}
  {#each writersOf(index) as [task, writers] (task)}
    <WrittenAnswers title={titleOf(index)} {index} students={writers} {gradebook} />
  {/each}
{/each}
{#if mistakes.length > 0}
  <h3>{t("mark.mistakes")}</h3>
  <ol class="plain-list playlist-plans">
    {#each mistakes as { item, question, choice, count, of }, at (at)}
      <li class="playlist-mistake">
        <b>{titleOf(item)}</b>
        <p>{question.text()}</p>
        <progress value={count} max={of} aria-hidden="true"></progress>
        <p class="text-danger">
          {t("mark.mistake", { count, of, choice: question.label(choice) })}
        </p>
        <p class="text-ok">{t("playlist.answer", { answer: question.label(question.answer) })}</p>
        <a href={question.address} target="_blank" rel="noopener">{t("mark.show")}</a>
      </li>
    {/each}
  </ol>
  <p class="muted">{t("mark.variants")}</p>
{/if}
<ClassTable
  label={t("mark.table")}
  head={[
    ...[t("assignment.id"), t("assignment.name"), t("mark.total")],
    ...indexes.map((index) => t("mark.column.points", { number: index + 1 })),
  ]}
  notes={["", "", "", ...indexes.map(meanNote)]}
  rows={results.map(rowOf)}
/>
{#if edited}
  <StudentDialog
    result={edited}
    {members}
    max={maximums.at(-1)}
    {verdicts}
    onclose={() => (editedKey = undefined)}
  />
{/if}
