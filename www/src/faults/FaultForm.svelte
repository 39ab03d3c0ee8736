<!-- One act with its arguments, and the line of a script that says the same. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { isKey, t } from "../i18n/t.svelte";
  import type { Picture, Selection } from "../model/picture";
  import { type Choice, type Field, fieldsOf, lineOf, mistake } from "./form";
  import type { Offered } from "./offers";

  let { act, picture, selection, ondo, onback }: {
    act: Offered; picture: Picture; selection: Selection; ondo: (line: string) => void; onback: () => void;
  } = $props();

  const fields = $state(untrack(() => fieldsOf(act, picture, selection)));
  const wrong = $derived(mistake(fields));

  const labelOf = ({ value, label, leads }: Choice): string => {
    if (leads) return t("choice.leader", { server: label ?? value });
    const key = `choice.${value}`;
    return label ?? (isKey(key) ? t(key) : value);
  };
  /** Who is ticked on one side of a wall leaves the other one. */
  const tick = (field: Field & { is: "servers" }, server: string, on: boolean): void => {
    field.value = field.choices.map(({ value }) => value).filter((one) => (one === server ? on : field.value.includes(one)));
    if (!on || !fields.some(({ name }) => name === "those")) return;
    for (const other of fields) if (other !== field && other.is === "servers") tick(other, server, false);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!wrong) ondo(lineOf(act, fields));
  };
</script>

{#snippet options(choices: Choice[])}
  {#each choices as choice (choice.value)}<option value={choice.value}>{labelOf(choice)}</option>{/each}
{/snippet}

<form onsubmit={submit} aria-describedby="fault-what" {@attach (form) => form.querySelector<HTMLElement>("input, select, button")?.focus()}>
  <p id="fault-what">{t(`fault.${act}.what`)}</p>
  {#each fields as field (field.name)}
    {#if field.is === "servers"}
      <fieldset name={field.name}>
        <legend>{t(`arg.${field.name}`)}</legend>
        {#each field.choices as choice (choice.value)}
          {@const { value } = choice}
          <label class="tick">
            <input type="checkbox" {value} checked={field.value.includes(value)} onchange={({ currentTarget }) => tick(field, value, currentTarget.checked)} />
            {labelOf(choice)}
          </label>
        {/each}
      </fieldset>
    {:else if field.is === "way"}
      <label class="field">{t("arg.way")}<select name="from" bind:value={field.from}>{@render options(field.choices)}</select></label>
      <label class="field">{t("arg.way.to")}<select name="to" bind:value={field.to}>{@render options(field.choices)}</select></label>
    {:else if field.is === "choice"}
      <label class="field">{t(`arg.${field.name}`)}<select name={field.name} bind:value={field.value}>{@render options(field.choices)}</select></label>
    {:else}
      {@const name = t(`arg.${field.name}`)}
      <label class="field">
        {field.unit ? t(`unit.${field.unit}`, { name }) : name}
        <input name={field.name} type="number" required min={field.min} max={field.max} bind:value={field.value} />
      </label>
    {/if}
  {/each}
  <p class="line" class:muted={!wrong} role="status">
    {#if wrong}{t(`mistake.${wrong}`)}{:else}{t("faults.line")} <code lang="en">{lineOf(act, fields)}</code>{/if}
  </p>
  <div class="buttons">
    <button class="button" class:primary={!wrong} type="submit" aria-disabled={wrong !== null}>{t("faults.do")}</button>
    <button class="button" type="button" onclick={onback}>{t("faults.all")}</button>
  </div>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: end;
    gap: 14px;
  }

  form > :not(.field) {
    grid-column: 1 / -1;
  }

  fieldset,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0;
    font-size: var(--t-14);
    font-weight: 600;
  }

  .line {
    font-size: var(--t-14);
  }

  code {
    color: var(--text);
    font-size: inherit;
  }
</style>
