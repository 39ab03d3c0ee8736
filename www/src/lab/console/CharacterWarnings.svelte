<!-- Points out the typographic and invisible characters in the last entered commands. -->
<script lang="ts">
  import type { CommandLine } from "../../engine/types";
  import { characterName } from "../../i18n/invisible-characters";
  import { t } from "../../i18n/t.svelte";

  let { commands }: { commands: readonly CommandLine[] } = $props();

  const SHOWN_MAX = 5;
  const LINE_LENGTH_MAX = 60;

  const notes = $derived(commands.flatMap(({ line, note }) => (note ? [{ line, ...note }] : [])));
</script>

<div aria-live="polite">
  {#each notes.slice(0, SHOWN_MAX) as { line, is, character }, index (index)}
    <p>
      {#if commands.length > 1}
        <bdi><code>{line.slice(0, LINE_LENGTH_MAX)}</code></bdi> —
      {/if}
      {t(`console.note.${is}`, { character: characterName(character) })}
    </p>
  {/each}
  {#if notes.length > SHOWN_MAX}
    <p>{t("console.note.more", { count: notes.length - SHOWN_MAX })}</p>
  {/if}
</div>
