<!-- Answer codes: students copy their own, and a teacher evaluates those of a class. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { LESSONS, numberOf } from "../lesson/catalogue";
  import { finished, clearProgress, results, scoreOf } from "../lesson/progress";
  import CopyField from "../ui/CopyField.svelte";
  import { encodeSheet, commonMistakes, type Sheet, findSheets } from "./code";
  import MissedQuestion from "./MissedQuestion.svelte";

  const KINDS = ["question", "task", "practice", "challenge"] as const;
  const MISTAKES_SHOWN = 8;

  let name = $state("");
  let progress = $state.raw({ finished: finished(), results: results() });
  const code = $derived(encodeSheet({ name, ...progress }));
  const clear = (): void => {
    if (!window.confirm(t("answers.confirmClear"))) return;
    clearProgress();
    progress = { finished: [], results: [] };
  };

  /** Challenges are saved as the tasks of a lesson named `challenge`. */
  function scoreIn(sheet: Sheet, kind: (typeof KINDS)[number]): ReturnType<typeof scoreOf> {
    const isChallenge = kind === "challenge";
    const own = sheet.results.filter(({ lesson }) => (lesson === "challenge") === isChallenge);
    return scoreOf(own, isChallenge ? "task" : kind);
  }

  let pasted = $state("");
  const { sheets, damaged } = $derived(findSheets(pasted));
  const mistakes = $derived(commonMistakes(sheets).slice(0, MISTAKES_SHOWN));
</script>

{#snippet table(rows: readonly Sheet[])}
  <table>
    <thead>
      <tr>
        <th>{t("answers.name")}</th><th>{t("answers.lessons")}</th>{#each KINDS as kind (kind)}<th>
            {t(`answers.${kind}`)}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row)}
        <tr>
          <th scope="row">{row.name || t("answers.nameless")}</th>
          <td>
            {LESSONS.filter((id) => row.finished.includes(id))
              .map(numberOf)
              .join(", ") || "–"}
          </td>
          {#each KINDS as kind (kind)}
            {@const { correct, tries } = scoreIn(row, kind)}
            <td>{tries > 0 ? `${correct}/${tries}` : "–"}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<h1>{t("course.page.answers")}</h1>
<div class="columns">
  <section class="course-card own">
    <h2>{t("answers.own")}</h2>
    <p class="muted">{t("answers.own.about")}</p>
    <label class="field">
      {t("answers.name")}<input name="name" autocomplete="name" maxlength="60" bind:value={name} />
    </label>
    {@render table([{ name: name.trim(), ...progress }])}
    <CopyField label={t("answers.code")} value={code} action={t("answers.copy")} primary />
    <p><button class="button quiet" onclick={clear}>{t("answers.clear")}</button></p>
  </section>
  <section class="course-card class">
    <h2>{t("answers.class")}</h2>
    <p class="muted">{t("answers.class.about")}</p>
    <label class="field">
      {t("answers.paste")}<textarea
        class="input mono"
        rows="5"
        spellcheck="false"
        bind:value={pasted}></textarea>
    </label>
    {#if damaged.length > 0}
      <p class="text-danger" role="alert">
        {t("answers.damaged", { count: damaged.length, lines: damaged.map(String) })}
      </p>
    {:else if sheets.length === 0 && pasted.trim() !== ""}
      <p class="text-danger" role="alert">{t("answers.none")}</p>
    {/if}
    {#if sheets.length > 0}{@render table(sheets)}{/if}
    {#if mistakes.length > 0}<h3>{t("answers.mistakes")}</h3>{/if}
    {#each mistakes as { lesson, part, choice, count, of } (`${lesson} ${part} ${choice}`)}
      <MissedQuestion
        {lesson}
        {part}
        {choice}
        note={(label) => t("answers.mistake", { count, of, choice: label })}
      />
    {/each}
  </section>
</div>

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    align-items: start;
    gap: 1.5rem;
    margin-top: 1rem;
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.875rem;
    padding: clamp(0.75rem, 2vw, 1.5rem);
    border-width: 1.5px;
  }
  h2 {
    font-size: var(--t-20);
  }
  textarea {
    padding: 0.5rem 0.625rem;
    resize: vertical;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-14);
  }
  th,
  td {
    padding: 0.375rem 0.375rem 0.375rem 0;
    border-bottom: 1px solid var(--hair);
    text-align: start;
  }
  thead th {
    color: var(--muted);
    font-weight: 400;
    font-size: var(--t-12);
  }
  tbody th {
    overflow-wrap: anywhere;
  }
</style>
