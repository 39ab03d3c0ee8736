<!-- The course's terms in both languages. Each key has the form `lesson/term`. -->
<script lang="ts">
  import { currentLanguage } from "../i18n/t.svelte";
  import { isLesson } from "../course/lesson/catalogue";
  import RichText from "../course/lesson/RichText.svelte";
  import { revealIf } from "./anchor";
  import LessonLink from "./LessonLink.svelte";
  import { type Article, termKey } from "./texts";

  let { texts, anchor }: { texts: Article[]; anchor: string } = $props();

  const language = $derived(currentLanguage());
  const other = $derived(language === "en" ? "zh-CN" : "en");
</script>

<div class="ref-card" style:--ref-first="1.1fr">
  <dl>
    {#each texts as text (text.key)}
      {const [id = ""] = $derived(text.key.split("/"))}
      {const { title, paragraphs } = $derived(text[language])}
      <div class="ref-row" {@attach revealIf(termKey(text) === anchor)}>
        <dt>
          {title}
          {#if !title.toLowerCase().includes(text[other].title.toLowerCase())}
            <br /><small lang={other}>{text[other].title}</small>
          {/if}
        </dt>
        <dd>
          <RichText text={paragraphs[0] ?? ""} />
          {#if isLesson(id)}
            <small><LessonLink {id} /></small>
          {/if}
        </dd>
      </div>
    {/each}
  </dl>
</div>
