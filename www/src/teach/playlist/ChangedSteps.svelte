<!-- Lists the steps of a saved lecture that later releases have added or made predictions. -->
<script lang="ts">
  import { plainText, sectionOf } from "../../course/lesson/parse-text";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import {
    type ChangedItem,
    extraMinutes,
    findChangedItems,
    includeNewSteps,
    isOutdated,
    omitNewSteps,
  } from "./changed-steps";
  import { itemTitle } from "./items";
  import type { Playlist } from "./playlist-format";

  type Props = {
    lecture: Playlist;
    /** Saves the lecture in the current edition. Without it, the notice is folded and has no buttons. */
    onchange?: (lecture: Playlist) => void;
  };
  let { lecture, onchange }: Props = $props();

  let changes = $state.raw<ChangedItem[]>([]);

  const added = $derived(changes.flatMap((change) => change.added));
  const asked = $derived(changes.flatMap((change) => change.asked));

  $effect(() => {
    let isCurrent = true;
    findChangedItems(lecture).then((found) => {
      if (!isCurrent) return;
      changes = found;
      // A lesson that the teacher adds from now on must not be reported.
      if (found.length === 0 && isOutdated(lecture)) onchange?.(includeNewSteps(lecture, []));
    }, console.warn);
    return () => (isCurrent = false);
  });
</script>

{#if changes.length > 0}
  <details open={onchange !== undefined}>
    <summary>{t("lecture.changed", { minutes: extraMinutes(added, asked) })}</summary>
    {#each changes as change (change.index)}
      {const text = $derived(change.content.texts[currentLanguage()])}
      <p><b>{change.index + 1}. {itemTitle(change.item, [])}</b></p>
      <ul>
        {#each ["added", "asked"] as const as kind (kind)}
          {#each change[kind] as { name } (name)}
            <li>
              {t(`lecture.changed.${kind}`, {
                title: plainText(sectionOf(text, name)?.heading ?? name),
              })}
            </li>
          {/each}
        {/each}
      </ul>
    {/each}
    {#if onchange}
      <p class="playlist-row">
        <button class="button" onclick={() => onchange(includeNewSteps(lecture, changes))}>
          {t("lecture.changed.include")}
        </button>
        {#if added.length > 0}
          <button class="button" onclick={() => onchange(omitNewSteps(lecture, changes))}>
            {t("lecture.changed.omit")}
          </button>
        {/if}
      </p>
    {:else}
      <p>{t("lecture.changed.edit")}</p>
    {/if}
  </details>
{/if}

<style>
  details {
    max-height: 50vh;
    padding: 0.625rem 0.875rem;
    border-radius: var(--r-l);
    background: var(--spot);
    font-size: var(--t-14);
    text-align: start;
    white-space: normal;
    overflow-y: auto;
  }

  summary {
    font-weight: 650;
    cursor: pointer;
  }

  details > p {
    margin-top: 0.5rem;
    font-size: inherit;
  }

  ul {
    margin: 0;
  }
</style>
