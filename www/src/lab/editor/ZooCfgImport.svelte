<!-- Applies a pasted `zoo.cfg`, and says what was applied and what was ignored. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { SCRIPT_LENGTH_MAX } from "../../ui/paste-limit";
  import type { Draft } from "./draft.svelte";
  import { issueText } from "./error-messages";

  let { draft }: { draft: Draft } = $props();

  const PLACEHOLDER = "tickTime=2000\ninitLimit=10\nsyncLimit=5\nserver.1=zk1:2888:3888\n…";
  /** A file that is no `zoo.cfg` could have a note for every line. */
  const NOTES_MAX = 12;

  const id = $props.id();
  const result = $derived(draft.zooCfgResult);
</script>

<h3><label for={id}>{t("zooCfg.title")}</label></h3>
<textarea
  {id}
  class="input mono"
  rows="9"
  maxlength={2 * SCRIPT_LENGTH_MAX}
  data-paste-limit={SCRIPT_LENGTH_MAX}
  wrap="off"
  spellcheck="false"
  autocapitalize="off"
  placeholder={PLACEHOLDER}
  aria-invalid={result !== null && "error" in result}
  aria-describedby="{id}-result"
  bind:value={() => draft.zooCfg, (text) => draft.typeZooCfg(text)}
  onchange={() => draft.check()}
></textarea>
<div id="{id}-result" role="status">
  {#if !result}
    <p class="muted">{t("zooCfg.hint")}</p>
  {:else if "error" in result}
    <p class="text-danger"><Icon name="error" size={16} />{result.error}</p>
  {:else}
    {const servers = $derived(
      result.servers > 0 ? [t("title.ensemble", { count: result.servers })] : [],
    )}
    {const applied = $derived([...servers, ...result.applied])}
    {#if applied.length > 0}
      <p><Icon name="check" size={16} /><b>{t("zooCfg.applied", { keys: applied })}</b></p>
    {/if}
    {#if result.ignored.length > 0}
      <p><Icon name="minus" size={16} />{t("zooCfg.ignored", { keys: result.ignored })}</p>
    {/if}
    {#each result.notes.slice(0, NOTES_MAX) as note, index (index)}
      <p><Icon name="warning" size={16} />{issueText(note)}</p>
    {/each}
    {#if result.notes.length > NOTES_MAX}
      <p>{t("zooCfg.more", { count: result.notes.length - NOTES_MAX })}</p>
    {/if}
  {/if}
</div>

<style>
  textarea {
    background: var(--raised);
    line-height: 1.6;
    resize: vertical;
  }

  p {
    display: grid;
    grid-auto-flow: column;
    justify-content: start;
    gap: 0.5rem;
    margin-bottom: 0.25rem;
    font-size: var(--t-13);
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
</style>
