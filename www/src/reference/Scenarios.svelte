<!-- All scenarios, under their lessons. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { LESSONS } from "../lesson/catalogue";
  import LessonLink from "./LessonLink.svelte";
  import { commandOf, hasBug, isCrowd, scenariosOf } from "./scenarios";
  import Search from "./Search.svelte";
  import { allWordsOf, matches, type Text } from "./texts";

  let { texts }: { texts: Text[] } = $props();

  let sought = $state("");
  const found = $derived(texts.filter((text) => matches(sought, text.key, ...allWordsOf(text))));
</script>

<Search bind:sought found={found.length} all={texts.length} />
{#each LESSONS as id (id)}
  {@const own = found.filter(({ key }) => scenariosOf(id).includes(key))}
  {#if own.length > 0}
    <section class="ref-card">
      <h2><LessonLink {id} titled /></h2>
      <dl>
        {#each own as { key, ...text } (key)}
          {@const { title, paragraphs } = text[currentLanguage()]}
          <div class="ref-row">
            <dt>
              {#if isCrowd(key)}{title}{:else}<a href="#/scenario/{key}">{title}</a>{/if}<br />
              <small>{key}</small>
              {#if hasBug(key)}<span class="chip">{t("scenario.bug")}</span>{/if}
            </dt>
            <dd>{paragraphs[0]}{#if isCrowd(key)}<br /><small>{t("scenario.crowd", { command: commandOf(key) })}</small>{/if}</dd>
          </div>
        {/each}
      </dl>
    </section>
  {/if}
{/each}
