<!-- The teacher's kit. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { isLesson } from "../lesson/catalogue";
  import EmbedLine from "./EmbedLine.svelte";
  import LessonLink from "./LessonLink.svelte";
  import { allLessons, curesOf, ORDERS } from "./teaching";
  import { textsOf } from "./texts";

  const all = Promise.all([allLessons(), textsOf("misconceptions"), textsOf("discussion"), textsOf("exercises")]);
  const language = $derived(currentLanguage());
</script>

<div class="ref-two">
  {#each ORDERS as { minutes, steps }, n (minutes)}
    <div class="column">
      <section class="ref-card">
        <h2>{t("teach.order", { minutes })}</h2>
        <table>
          <thead><tr><th>{t("teach.minutes")}</th><th>{t("teach.what")}</th></tr></thead>
          <tbody>
            {#each steps as { from, to, how, lesson } (from)}
              <tr>
                <td>{from}–{to}</td>
                <td>{#if lesson}<LessonLink id={lesson} titled /><br />{/if}<span class:muted={lesson}>{t(`teach.step.${how}`)}</span></td>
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

{#await all then [lessons, misconceptions, discussion, exercises]}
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
            <div class="ref-links">{#each curesOf(lessons, Number(text.key)) as cure (cure.id)}<LessonLink {...cure} />{/each}</div>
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
          <dd>{text[language].paragraphs[0]} {#if isLesson(text.key)}<small><LessonLink id={text.key} /></small>{/if}</dd>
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
          <dd>{text[language].paragraphs[0]} <small><a href="#/scenario/{text.key}">{t("scenario.name", { id: text.key })}</a></small></dd>
        </div>
      {/each}
    </dl>
  </section>
{/await}

<style>
  .column { display: grid; gap: 20px; }
  table { width: 100%; border-collapse: collapse; }
  th { color: var(--muted); font-size: var(--t-14); text-align: start; }
  td { padding-block: 6px; border-top: 1px solid var(--hair); vertical-align: top; }
  tr > :first-child { padding-inline-end: 16px; white-space: nowrap; }
</style>
