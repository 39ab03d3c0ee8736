<!-- The glossary's definition of a term that a lesson or a story links to. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Paragraphs from "../../course/lesson/Paragraphs.svelte";
  import { loadArticles, termKey } from "../../manual/texts";
  import Dialog from "../../ui/Dialog.svelte";
  import Lazy from "../../ui/Lazy.svelte";

  type Props = {
    term: string;
    /** Opens the glossary in a new tab, so that it does not replace an embed or a lecture. */
    keepsPage: boolean;
    onclose: () => void;
  };
  let { term, keepsPage, onclose }: Props = $props();
</script>

<Lazy load={() => loadArticles("glossary")} {onclose}>
  {#snippet children(glossary)}
    {const entry = $derived(
      glossary.find((article) => termKey(article) === term)?.[currentLanguage()],
    )}
    <Dialog title={entry?.title ?? term} {onclose}>
      <div><Paragraphs text={entry?.paragraphs.join("\n") ?? ""} /></div>
      <p>
        <a href="#/learn/glossary/{term}" target={keepsPage ? "_blank" : undefined}>
          {t("lesson.glossary")}
        </a>
      </p>
    </Dialog>
  {/snippet}
</Lazy>
