<!-- A class's answer codes: the common wrong answers, then every student's progress. -->
<script lang="ts">
  import { chapterOf, CHAPTERS } from "../../course/lesson/catalogue";
  import { t } from "../../i18n/t.svelte";
  import ClassTable from "./ClassTable.svelte";
  import { saveCsv } from "../../ui/csv-encoding";
  import Icon from "../../ui/Icon.svelte";
  import { commonMistakes, lessonsIn, SCORES, scoresIn, type Sheet } from "./answer-code";
  import MissedQuestion from "../../course/review/MissedQuestion.svelte";

  let { sheets }: { sheets: readonly Sheet[] } = $props();

  const MISTAKES_SHOWN = 6;
  const COLUMNS = ["total", ...SCORES] as const;

  const mistakes = $derived(commonMistakes(sheets).slice(0, MISTAKES_SHOWN));
  const head = $derived([t("answers.name"), t("answers.lessons")]);

  function progressByChapter(sheet: Sheet): string {
    const counts = CHAPTERS.flatMap((chapter) => {
      const done = lessonsIn(sheet).filter((id) => chapterOf(id) === chapter).length;
      return done > 0 ? `${t(`chapter.${chapter.name}`)} ${done}/${chapter.lessons.length}` : [];
    });
    return counts.join(" · ");
  }

  const rowOf = (sheet: Sheet) => [
    { value: sheet.name || t("answers.nameless") },
    { value: lessonsIn(sheet).length, text: progressByChapter(sheet) || "–" },
    ...COLUMNS.map((kind) => scoresIn(sheet)[kind]).map(({ correct, tries }) => ({
      value: correct,
      text: tries > 0 ? `${correct}/${tries}` : "–",
    })),
  ];

  const csv = () => [
    [...head, ...COLUMNS.flatMap((kind) => [t(`answers.${kind}`), t("mark.of")])],
    ...sheets.map((sheet) => [
      sheet.name,
      lessonsIn(sheet).length,
      ...COLUMNS.map((kind) => scoresIn(sheet)[kind]).flatMap(({ correct, tries }) => [
        correct,
        tries,
      ]),
    ]),
  ];
</script>

<section class="playlist-card" data-progress>
  <div class="playlist-row">
    <h2 class="playlist-grow">{t("answers.title")}</h2>
    <button class="button" onclick={() => saveCsv("answer-codes.csv", csv())}>
      <Icon name="download" size={16} />{t("mark.download")}
    </button>
  </div>
  {#if mistakes.length > 0}<h3>{t("mark.mistakes")}</h3>{/if}
  <div class="playlist-plans">
    {#each mistakes as { lesson, part, choice, count, of } (`${lesson} ${part} ${choice}`)}
      <MissedQuestion
        {lesson}
        {part}
        {choice}
        note={(label) => t("mark.mistake", { count, of, choice: label })}
      />
    {/each}
  </div>
  <ClassTable
    label={t("mark.table")}
    head={[...head, ...COLUMNS.map((kind) => t(`answers.${kind}`))]}
    rows={sheets.map(rowOf)}
  />
</section>
