<!-- All scenarios, grouped by lesson. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { LESSONS } from "../lesson/catalogue";
  import LessonLink from "./LessonLink.svelte";
  import { commandOf, hasBug, hasTooManyClients, scenariosOf } from "./scenarios";
  import Search from "./Search.svelte";
  import { searchableText, matches, type Article } from "./texts";

  let { texts }: { texts: Article[] } = $props();

  let query = $state("");
  const found = $derived(texts.filter((text) => matches(query, text.key, ...searchableText(text))));
</script>

<Search bind:query found={found.length} all={texts.length} />
{#each LESSONS as id (id)}
  {@const group = found.filter(({ key }) => scenariosOf(id).includes(key))}
  {#if group.length > 0}
    <section class="ref-card">
      <h2><LessonLink {id} titled /></h2>
      <dl>
        {#each group as { key, ...text } (key)}
          {@const { title, paragraphs } = text[currentLanguage()]}
          <div class="ref-row">
            <dt>
              {#if hasTooManyClients(key)}{title}{:else}<a href="#/scenario/{key}">
                  {title}
                </a>{/if}<br />
              <small>{key}</small>
              {#if hasBug(key)}<span class="chip">{t("scenario.bug")}</span>{/if}
            </dt>
            <dd>
              {paragraphs[0]}{#if hasTooManyClients(key)}<br /><small>
                  {t("scenario.tooManyClients", { command: commandOf(key) })}
                </small>{/if}
            </dd>
          </div>
        {/each}
      </dl>
    </section>
  {/if}
{/each}
