<!-- Answer codes: a student copies one, a teacher reads those of a class. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { isLesson, LESSONS, numberOf, wordsOf } from "../lesson/catalogue";
  import { finished, forget, results, scoreOf } from "../lesson/progress";
  import { answerOf, sectionOf } from "../lesson/text";
  import Words from "../lesson/Words.svelte";
  import { codeOf, missesOf, type Sheet, sheetsIn } from "./code";

  const KINDS = ["question", "task", "practice"] as const;
  const MISSES_SHOWN = 8;

  let name = $state("");
  let kept = $state.raw({ finished: finished(), results: results() });
  const code = $derived(codeOf({ name, ...kept }));
  let copied = $state("");
  let field: HTMLInputElement;
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      copied = code;
    } catch {
      // Not allowed here: the field is selected, so that a key copies it.
      field.select();
    }
  };
  const clear = (): void => {
    if (!window.confirm(t("answers.sure"))) return;
    forget();
    kept = { finished: [], results: [] };
  };

  let pasted = $state("");
  const { sheets, damaged } = $derived(sheetsIn(pasted));
  const misses = $derived(missesOf(sheets).slice(0, MISSES_SHOWN));
</script>

{#snippet table(rows: readonly Sheet[])}
  <table>
    <thead>
      <tr><th>{t("answers.name")}</th><th>{t("answers.lessons")}</th>{#each KINDS as kind (kind)}<th>{t(`answers.${kind}`)}</th>{/each}</tr>
    </thead>
    <tbody>
      {#each rows as row (row)}
        <tr>
          <th scope="row">{row.name || t("answers.nameless")}</th>
          <td>{LESSONS.filter((id) => row.finished.includes(id)).map(numberOf).join(", ") || "–"}</td>
          {#each KINDS as kind (kind)}
            {@const { well, tries } = scoreOf(row.results, kind)}
            <td>{tries > 0 ? `${well}/${tries}` : "–"}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<h1>{t("course.page.answers")}</h1>
<div class="both">
  <section class="own">
    <h2>{t("answers.own")}</h2>
    <p class="muted">{t("answers.own.about")}</p>
    <label class="field">{t("answers.name")}<input name="name" autocomplete="name" maxlength="60" bind:value={name} /></label>
    {@render table([{ name: name.trim(), ...kept }])}
    <label class="field">{t("answers.code")}<input name="code" class="mono" readonly value={code} bind:this={field} /></label>
    <div class="acts">
      <button class="button primary" aria-live="polite" onclick={copy}>{t(copied === code ? "answers.copied" : "answers.copy")}</button>
      <button class="button quiet" onclick={clear}>{t("answers.forget")}</button>
    </div>
  </section>
  <section class="class">
    <h2>{t("answers.class")}</h2>
    <p class="muted">{t("answers.class.about")}</p>
    <label class="field">{t("answers.paste")}<textarea class="input mono" rows="5" spellcheck="false" bind:value={pasted}></textarea></label>
    {#if damaged.length > 0}
      <p role="alert">{t("answers.damaged", { count: damaged.length, lines: damaged.map(String) })}</p>
    {:else if sheets.length === 0 && pasted.trim() !== ""}
      <p role="alert">{t("answers.none")}</p>
    {/if}
    {#if sheets.length > 0}{@render table(sheets)}{/if}
    {#if misses.length > 0}<h3>{t("answers.misses")}</h3>{/if}
    {#each misses as { lesson, part, said, count, of } (`${lesson} ${part} ${said}`)}
      {#if isLesson(lesson)}
        {#await wordsOf(lesson) then words}
          {@const section = sectionOf(words[currentLanguage()], part)}
          <div class="miss">
            <a href="#/lesson/{lesson}/{part}">{t("lesson.number", { number: numberOf(lesson) })}</a>
            <p><Words text={section?.say ?? part} /></p>
            <b><Words text={t("answers.miss", { count, of, said: section?.items.map(answerOf).find(({ key }) => key === said)?.words ?? said })} /></b>
          </div>
        {/await}
      {/if}
    {/each}
  </section>
</div>

<style>
  .both { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); align-items: start; gap: 24px; margin-top: 16px; }
  section { display: grid; gap: 14px; padding: clamp(12px, 2vw, 24px); border: 1.5px solid var(--hair); border-radius: var(--r-l); background: var(--surface); }
  h2 { font-size: var(--t-20); }
  textarea { padding: 8px 10px; color: inherit; resize: vertical; }
  table { width: 100%; border-collapse: collapse; font-size: var(--t-14); }
  th, td { padding: 6px 6px 6px 0; border-bottom: 1px solid var(--hair); text-align: start; }
  thead th { color: var(--muted); font-weight: 400; font-size: var(--t-12); }
  tbody th { overflow-wrap: anywhere; }
  [role="alert"] { color: var(--danger); }
  .acts { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 10px; }
  .miss { padding-inline-start: 10px; border-inline-start: 3px solid var(--line); font-size: var(--t-14); }
</style>
