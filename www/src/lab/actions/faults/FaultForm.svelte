<!-- The arguments of one fault, and the equivalent script line. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { FORMS } from "../../../engine/action-definitions";
  import { t, tOptional } from "../../../i18n/t.svelte";
  import type { Picture, Selection } from "../../../engine/model/picture/picture";
  import { DURATION_RANGE, withDuration } from "../script-lines";
  import type { FaultName } from "./catalog";
  import { type Choice, faultLine, type Field, fieldsOf, validate } from "./field-validation";

  type Props = {
    fault: FaultName;
    picture: Picture;
    selection: Selection;
    /** Resolves to the error, if the line was refused. */
    onapply: (line: string) => Promise<string | null>;
    onback: () => void;
  };
  let { fault, picture, selection, onapply, onback }: Props = $props();

  const id = $props.id();
  const fields = $state(untrack(() => fieldsOf(fault, picture, selection)));
  const invalid = $derived(validate(fields));
  let seconds = $state<number | null>(null);
  const line = $derived(withDuration(faultLine(fault, fields), seconds));
  let refusal = $state<string | null>(null);

  function labelOf({ value, label, isLeader }: Choice): string {
    if (isLeader) return t("choiceOfLeader", { server: label ?? value });
    return label ?? tOptional(`choice.${value}`) ?? value;
  }

  /** A server can be on only one side of a partition. */
  function setChecked(field: Field & { type: "servers" }, server: string, checked: boolean): void {
    const all = field.choices.map(({ value }) => value);
    field.value = all.filter((other) => (other === server ? checked : field.value.includes(other)));
    if (!checked || !fields.some(({ name }) => name === "those")) return;
    for (const other of fields) {
      if (other !== field && other.type === "servers") setChecked(other, server, false);
    }
  }

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!invalid) refusal = await onapply(line);
  }

  function focusFirstControl(form: HTMLElement): void {
    // The dialog moves the focus when it opens, which may be after this runs.
    queueMicrotask(() => form.querySelector<HTMLElement>("input, select, button")?.focus());
  }
</script>

{#snippet options(choices: Choice[])}
  {#each choices as choice (choice.value)}
    <option value={choice.value}>
      {labelOf(choice)}
    </option>
  {/each}
{/snippet}

<form {onsubmit} oninput={() => (refusal = null)} aria-describedby={id} {@attach focusFirstControl}>
  <p {id}>{t(`fault.${fault}.help`)}</p>
  {#each fields as field (field.name)}
    {#if field.type === "servers"}
      <fieldset name={field.name}>
        <legend>{t(`arg.${field.name}`)}</legend>
        {#each field.choices as choice (choice.value)}
          {const { value } = $derived(choice)}
          <label class="checkbox">
            <input
              type="checkbox"
              {value}
              checked={field.value.includes(value)}
              onchange={({ currentTarget }) => setChecked(field, value, currentTarget.checked)}
            />
            {labelOf(choice)}
          </label>
        {/each}
      </fieldset>
    {:else if field.type === "link"}
      <label class="field">
        {t("arg.from")}<select name="from" bind:value={field.from}>
          {@render options(field.choices)}
        </select>
      </label>
      <label class="field">
        {t("arg.to")}<select name="to" bind:value={field.to}>
          {@render options(field.choices)}
        </select>
      </label>
    {:else if field.type === "choice"}
      <label class="field">
        {t(`arg.${field.name}`)}<select name={field.name} bind:value={field.value}>
          {@render options(field.choices)}
        </select>
      </label>
    {:else}
      {const name = $derived(t(`arg.${field.name}`))}
      <label class="field">
        {field.unit ? t(`unit.${field.unit}`, { name }) : name}
        <input
          name={field.name}
          type="number"
          required
          min={field.min}
          max={field.max}
          bind:value={field.value}
        />
      </label>
    {/if}
  {/each}
  {#if FORMS[fault].takesDuration}
    <label class="field">
      {t("actions.duration.optional")}
      <input
        name="seconds"
        type="number"
        step="any"
        min={DURATION_RANGE.min}
        max={DURATION_RANGE.max}
        bind:value={seconds}
      />
    </label>
  {/if}
  <p class={["line", { error: invalid ?? refusal }]} role="status">
    {#if invalid}
      {t(`faults.invalid.${invalid}`)}
    {:else if refusal}
      {refusal}
    {:else}
      {t("faults.line")} <code lang="en">{line}</code>
    {/if}
  </p>
  <div class="buttons">
    <button class="button primary" type="submit" aria-disabled={invalid !== null}>
      {t("faults.apply")}
    </button>
    <button class="button" type="button" onclick={onback}>{t("faults.all")}</button>
  </div>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: end;
    gap: 0.875rem;
    font-size: var(--t-14);
  }

  form > :not(.field) {
    grid-column: 1 / -1;
  }

  fieldset,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 1rem;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0;
    font-size: var(--t-13);
    font-weight: 600;
  }

  .line {
    color: var(--muted);
  }

  .error {
    color: var(--danger);
    font-weight: 600;
  }

  code {
    color: var(--text);
  }
</style>
