<!-- The glossary's definition of a term that a lesson links to. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Paragraphs from "../../course/lesson/Paragraphs.svelte";
  import { loadArticles, termKey } from "../../manual/texts";
  import Dialog from "../../ui/Dialog.svelte";
  import Lazy from "../../ui/Lazy.svelte";

  let { term, onclose }: { term: string; onclose: () => void } = $props();
</script>

<Lazy load={() => loadArticles("glossary")} {onclose}>
  {#snippet children(glossary)}
    {@const entry = glossary.find((article) => termKey(article) === term)?.[currentLanguage()]}
    <Dialog title={entry?.title ?? term} {onclose}>
      <div><Paragraphs text={entry?.paragraphs.join("\n") ?? ""} /></div>
      <p><a href="#/learn/glossary/{term}">{t("lesson.glossary")}</a></p>
    </Dialog>
  {/snippet}
</Lazy>
