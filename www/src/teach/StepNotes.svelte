<!-- What a lesson says about each step that a lecture shows, for the printed notes. -->
<script lang="ts">
  import { type LessonId, loadLesson } from "../course/lesson/catalogue";
  import { plainText, replyOf, sectionOf } from "../course/lesson/parse-text";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import { markAncestor } from "../ui/mark-ancestor";
  import { stepsOf } from "./playlist/items";
  import type { Item } from "./playlist/playlist-format";

  let { id, item }: { id: LessonId; item: Item & { is: "lesson" } } = $props();
</script>

<Lazy load={() => loadLesson(id)}>
  {#snippet children({ steps, texts })}
    <ol class="sheet-steps" {@attach markAncestor(".sheet section", "steps")}>
      {#each stepsOf(steps, item) as { name } (name)}
        {const section = $derived(sectionOf(texts[currentLanguage()], name))}
        {const why = $derived(replyOf(section, "why"))}
        <li>
          <b>{plainText(section?.heading ?? "")}</b>
          {plainText(section?.body ?? "")}
          {#if why}
            <b>{t("notes.stepAnswer", { heading: plainText(why.heading) })}</b>
            {plainText(why.body)}
          {/if}
        </li>
      {/each}
    </ol>
  {/snippet}
</Lazy>
