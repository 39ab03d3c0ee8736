<!-- The embed code and the link for a step of a lesson. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { cardOf, type LessonId } from "../course/lesson/catalogue";
  import { embedCode, isHosted, linkTo } from "../ui/share-link-and-embed-code";
  import Code from "../manual/Code.svelte";
  import type { LoadedLesson } from "../manual/misconception-steps";

  let { lessons }: { lessons: readonly LoadedLesson[] } = $props();

  let id = $state<LessonId>("ensemble");
  let at = $state(0);
  const language = $derived(currentLanguage());
  const parts = $derived(
    lessons
      .find((item) => item.id === id)
      ?.texts[language].sections.filter(({ name }) => name !== "practice") ?? [],
  );
  const link = $derived(linkTo(`#/lesson/${id}${at > 0 ? `/${parts[at]?.name}` : ""}`));
</script>

<div class="playlist-stack">
  <p class="muted">
    {t("teach.embed.about")}
    {isHosted() ? "" : t("teach.embed.local")}
  </p>
  <div class="ref-two">
    <label class="field">
      {t("teach.embed.lesson")}
      <select
        bind:value={id}
        onchange={() => {
          at = 0;
        }}
      >
        {#each lessons as item (item.id)}
          <option value={item.id}>
            {item.texts[language].title}
          </option>
        {/each}
      </select>
    </label>
    <label class="field">
      {t("teach.embed.part")}
      <select bind:value={at}>
        {#each parts as { heading }, n (n)}
          <option value={n}>{n + 1}. {heading.replaceAll("`", "")}</option>
        {/each}
      </select>
    </label>
    <Code
      name="HTML"
      code={embedCode(link, cardOf(id).title[language], language, "servers")}
      wraps
    />
    <Code name={t("teach.embed.link")} code={link.replace("#", `?lang=${language}#`)} wraps />
  </div>
</div>
