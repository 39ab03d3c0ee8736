<!-- A text field whose value is applied when it loses the focus, or on Enter. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { Objection, Offer } from "./draft.svelte";
  import { issueText } from "./error-messages";
  import { isComposing } from "../../ui/input-method";

  type Props = {
    value: string;
    /** The accessible name. */
    label: string;
    /** Returns the reason if the text is not applied. */
    onchange: (text: string) => Promise<Objection | null>;
    unit?: string;
    placeholder?: string;
    numeric?: boolean;
    readonly?: boolean;
  };
  let { value, label, onchange, unit = "", numeric, placeholder, readonly }: Props = $props();

  const errorId = $props.id();
  /** Text that has not been accepted yet. */
  let typed = $state<string | null>(null);
  let objection = $state.raw<Objection | null>(null);

  let input = $state<HTMLInputElement>();

  // The previous field can change this one after Tab has selected it. Typing must still replace it.
  $effect(() => {
    const isUntouched = untrack(() => typed === null);
    if (value !== "" && isUntouched && input === document.activeElement) input.select();
  });

  async function commit(): Promise<void> {
    const text = typed;
    if (text === null) return;
    const reply = await onchange(text);
    // The user has typed on, or has chosen a reading.
    if (typed !== text) return;
    objection = reply;
    if (!reply) typed = null;
  }

  async function choose(offer: Offer): Promise<void> {
    [typed, objection] = [null, null];
    input?.focus();
    await offer.choose();
  }

  const labelOf = ({ text, value }: Offer): string =>
    value === null ? text : t("setup.reading.withValue", { number: text, value });

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === "Enter" && !isComposing(event)) void commit();
    if (event.key === "Escape") [typed, objection] = [null, null];
  }
</script>

<span class="value">
  <input
    bind:this={input}
    class={["input", { unit }]}
    {placeholder}
    {readonly}
    aria-label={unit ? `${label} (${unit})` : label}
    aria-invalid={objection !== null}
    data-unapplied={typed !== null || undefined}
    aria-describedby={objection ? errorId : undefined}
    inputmode={numeric ? "decimal" : undefined}
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    bind:value={() => typed ?? value, (text) => (typed = text)}
    onfocus={({ currentTarget }) => currentTarget.select()}
    onblur={commit}
    {onkeydown}
  />
  {#if unit}<small class="muted" aria-hidden="true">{unit}</small>{/if}
  {#if Array.isArray(objection)}
    <span id={errorId} class="readings" role="alert">
      {t("setup.readings", { count: objection.length })}
      {#each objection as offer (labelOf(offer))}
        <button type="button" class="button" onclick={() => choose(offer)}>{labelOf(offer)}</button>
      {/each}
    </span>
  {:else if objection}
    <span id={errorId} role="alert">{issueText(objection)}</span>
  {/if}
</span>

<style>
  .value {
    position: relative;
    display: block;
    min-width: 0;
  }

  .unit {
    padding-right: 2.5rem;
  }

  [aria-invalid="true"] {
    border-color: var(--danger);
  }

  [readonly] {
    background: var(--raised);
  }

  small {
    position: absolute;
    top: 0;
    right: 0.625rem;
    font-size: var(--t-12);
    line-height: var(--control);
    pointer-events: none;
  }

  [role="alert"] {
    display: block;
    margin-top: 0.3125rem;
    color: var(--danger);
    font-size: var(--t-12);
    line-height: 1.3;
  }

  .readings[role] {
    display: grid;
    gap: 0.375rem;
    padding-bottom: 0.25rem;
  }

  button {
    min-width: 0;
    padding-inline: 0.375rem;
    font-size: var(--t-13);
    white-space: normal;
    overflow-wrap: anywhere;
  }
</style>
