<!-- The line of HTML, and the link, for any part of any lesson. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { cardOf, type LessonId, numberOf } from "../lesson/catalogue";
  import { embedOf, isLocal, linkTo } from "../shell/share";
  import Code from "./Code.svelte";
  import type { Taught } from "./teaching";

  let { lessons }: { lessons: readonly Taught[] } = $props();

  /** So many characters of a part's words name it in the list. */
  const NAMED = 60;

  let id = $state<LessonId>("ensemble");
  let at = $state(0);
  const language = $derived(currentLanguage());
  const parts = $derived(lessons.find((one) => one.id === id)?.words[language].sections.filter(({ name }) => name !== "practice") ?? []);
  const link = $derived(linkTo(`#/lesson/${id}${at > 0 ? `/${parts[at]?.name}` : ""}`));
</script>

<section class="ref-card" data-part="embed">
  <h2>{t("teach.embed")}</h2>
  <p class="muted">{t("teach.embed.about")} {isLocal(window.location.hostname) ? t("teach.embed.local") : ""}</p>
  <div class="ref-two">
    <label class="field">
      {t("teach.embed.lesson")}
      <select bind:value={id} onchange={() => { at = 0; }}>
        {#each lessons as one (one.id)}<option value={one.id}>{numberOf(one.id)}. {one.words[language].title}</option>{/each}
      </select>
    </label>
    <label class="field">
      {t("teach.embed.part")}
      <select bind:value={at}>
        {#each parts as { say }, n (n)}<option value={n}>{n + 1}. {say.replaceAll("`", "").slice(0, NAMED)}…</option>{/each}
      </select>
    </label>
    <Code name="HTML" code={embedOf(link, cardOf(id).title[language], language)} wraps />
    <Code name={t("teach.embed.link")} code={link.replace("#", `?lang=${language}#`)} wraps />
  </div>
</section>
