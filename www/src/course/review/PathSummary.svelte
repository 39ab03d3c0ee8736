<!-- The summary of a path: the exam notes of its lessons, and where to go next. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import { loadTexts } from "../lesson/catalogue";
  import Paragraphs from "../lesson/Paragraphs.svelte";
  import { aboutPath, chaptersOf, type Path, PATHS } from "../lesson/course-paths";
  import { END } from "../lesson/steps";
  import { replyOf, sectionOf } from "../lesson/parse-text";
  import { topicTitle } from "../problem/topics";
  import { practiceAddress } from "./route";

  let { path }: { path: Path } = $props();
</script>

<div class="practice">
  <header>
    <h1>{t("review.summary", { path: t(`path.${path}`) })}</h1>
    <p class="muted">{t("lesson.exam")}</p>
  </header>
  <div class="course-links">
    <a class="button primary" href={practiceAddress(path)}>
      <b>{t("practice.all")}</b>{t("review.path")}
    </a>
    {#each PATHS.filter((other) => other !== path) as other (other)}
      <a class="button" href="#/learn/map/{other}"><b>{t(`path.${other}`)}</b>{aboutPath(other)}</a>
    {/each}
    <a class="button" href="#/learn/handout"><b>{t("nav.handout")}</b>{t("review.handout")}</a>
  </div>
  {#each chaptersOf(path) as { name, lessons } (name)}
    <section>
      <h2>{t(`chapter.${name}`)}</h2>
      {#each lessons as id (id)}
        <article class="course-card">
          <h3><a href="#/lesson/{id}">{topicTitle(id)}</a></h3>
          <Lazy load={() => loadTexts(id)}>
            {#snippet children(texts)}
              {const end = $derived(sectionOf(texts[currentLanguage()], END))}
              <Paragraphs text={(replyOf(end, "exam") ?? end)?.body ?? ""} />
            {/snippet}
          </Lazy>
        </article>
      {/each}
    </section>
  {/each}
</div>
