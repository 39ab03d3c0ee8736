<!-- Injects one of the selection's faults for a limited time. -->
<script lang="ts" module>
  /** Kept between uses, because users usually vary one experiment. */
  let lastSeconds = 8;
</script>

<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import Icon from "../../../ui/Icon.svelte";
  import { ACTION_ICONS, type Form } from "../available-actions";
  import { DURATION_RANGE, withDuration } from "../script-lines";
  import { submitLines } from "./submit";

  type Props = {
    lab: LabWith<"edits" | "dismiss">;
    initial: Form & { kind: "duration" };
    ondone: () => void;
  };
  let { lab, initial, ondone }: Props = $props();

  let seconds = $state<number | null>(lastSeconds);
  let error = $state<string | null>(null);

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const chosen = event.submitter?.dataset["action"];
    const fault = initial.faults.find(({ id }) => id === chosen) ?? initial.faults[0];
    const { min, max } = DURATION_RANGE;
    if (!fault || seconds === null || seconds < min || seconds > max) {
      error = t("actions.duration.invalid", { min, max });
      return;
    }
    lastSeconds = seconds;
    error = (await submitLines(lab, [withDuration(fault.line, seconds)]))?.message ?? null;
    if (error === null) ondone();
  }
</script>

<form novalidate {onsubmit} oninput={() => (error = null)}>
  <label class="field">
    {t("actions.duration.seconds")}
    <input
      name="seconds"
      type="number"
      inputmode="decimal"
      step="any"
      min={DURATION_RANGE.min}
      max={DURATION_RANGE.max}
      aria-invalid={error !== null}
      data-autofocus
      bind:value={seconds}
    />
  </label>
  {#if error}<p role="alert">{error}</p>{/if}
  <div class="faults">
    {#each initial.faults as { id }, index (id)}
      <button class={["button", { default: index === 0 }]} data-action={id}>
        <Icon name={ACTION_ICONS[id]} size={16} />{t(`action.${id}`, initial.ends)}
      </button>
    {/each}
  </div>
  <p class="note">{t("actions.duration.note")}</p>
</form>

<style>
  .faults {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
  }

  .default {
    border-color: var(--text);
  }
</style>
