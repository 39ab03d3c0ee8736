<!-- Material for teachers: class plans, embed codes, misconceptions and discussion questions. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { isLesson } from "../lesson/catalogue";
  import EmbedLine from "./EmbedLine.svelte";
  import LessonLink from "./LessonLink.svelte";
  import { CLASS_PLANS, correctionsOf, type LoadedLesson } from "./teaching";
  import type { Article } from "./texts";

  type Props = {
    lessons: LoadedLesson[];
    misconceptions: Article[];
    discussion: Article[];
    exercises: Article[];
  };
  let { lessons, misconceptions, discussion, exercises }: Props = $props();

  const language = $derived(currentLanguage());
</script>

<div class="ref-two">
  {#each CLASS_PLANS as { minutes, steps }, n (minutes)}
    <div class="column">
      <section class="ref-card">
        <h2>{t("teach.order", { minutes })}</h2>
        <table>
          <thead><tr><th>{t("teach.minutes")}</th><th>{t("teach.what")}</th></tr></thead>
          <tbody>
            {#each steps as { from, to, activity, lesson } (from)}
              <tr>
                <td>{from}–{to}</td>
                <td>
                  {#if lesson}<LessonLink id={lesson} titled /><br />{/if}<span
                    class:muted={lesson}
                  >
                    {t(`teach.step.${activity}`)}
                  </span>
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      </section>
      {#if n === 0}
        <section class="ref-card">
          <h2>{t("teach.codes")}</h2>
          <p>{t("teach.codes.about")}</p>
          <a href="#/learn/answers">{t("teach.codes.open")}</a>
        </section>
      {/if}
    </div>
  {/each}
</div>

<EmbedLine {lessons} />

<section class="ref-card" data-part="misconceptions">
  <h2>{t("teach.misconceptions")}</h2>
  <p class="muted">{t("teach.misconceptions.about")}</p>
  <dl>
    {#each misconceptions as text (text.key)}
      <div class="ref-row">
        <dt>{t("teach.quote", { text: text[language].title })}</dt>
        <dd>
          {text[language].paragraphs[0]}
          <div class="ref-links">
            {#each correctionsOf(lessons, Number(text.key)) as link (link.id)}<LessonLink
                {...link}
              />{/each}
          </div>
        </dd>
      </div>
    {/each}
  </dl>
</section>

<section class="ref-card">
  <h2>{t("teach.discussion")}</h2>
  <dl>
    {#each discussion as text (text.key)}
      <div class="ref-row">
        <dt>{text[language].title}</dt>
        <dd>
          {text[language].paragraphs[0]}
          {#if isLesson(text.key)}<small><LessonLink id={text.key} /></small>{/if}
        </dd>
      </div>
    {/each}
  </dl>
</section>

<section class="ref-card">
  <h2>{t("teach.exercises")}</h2>
  <p><a href="#/learn/handout">{t("ref.handout")}</a></p>
  <dl>
    {#each exercises as text, n (text.key)}
      <div class="ref-row">
        <dt>{n + 1}. {text[language].title}</dt>
        <dd>
          {text[language].paragraphs[0]}
          <small><a href="#/scenario/{text.key}">{t("scenario.name", { id: text.key })}</a></small>
        </dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  .column {
    display: grid;
    gap: 1.25rem;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th {
    color: var(--muted);
    font-size: var(--t-14);
    text-align: start;
  }
  td {
    padding-block: 0.375rem;
    border-top: 1px solid var(--hair);
    vertical-align: top;
  }
  tr > :first-child {
    padding-inline-end: 1rem;
    white-space: nowrap;
  }
</style>
