<!-- The course's terms in English and Chinese. Each key has the form `lesson/term`. -->
<script lang="ts">
  import { currentLanguage } from "../i18n/t.svelte";
  import { isLesson } from "../lesson/catalogue";
  import LessonLink from "./LessonLink.svelte";
  import Search from "./Search.svelte";
  import { searchableText, matches, type Article } from "./texts";

  let { texts }: { texts: Article[] } = $props();

  let query = $state("");
  const found = $derived(texts.filter((text) => matches(query, ...searchableText(text))));
</script>

<Search bind:query found={found.length} all={texts.length} />
<div class="ref-card" style:--ref-first="1.1fr" hidden={found.length === 0}>
  <dl>
    {#each found as text (text.key)}
      {@const [id = ""] = text.key.split("/")}
      <div class="ref-row">
        <dt>
          <span lang="en">{text.en.title}</span>&ensp;<span class="muted" lang="zh-CN">
            {text["zh-CN"].title}
          </span>
        </dt>
        <dd>
          {text[currentLanguage()].paragraphs[0]}
          {#if isLesson(id)}<small><LessonLink {id} /></small>{/if}
        </dd>
      </div>
    {/each}
  </dl>
</div>
