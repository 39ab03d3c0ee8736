<!-- Shows why the last request failed, until the user dismisses it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabWith, Refusal } from "../engine/model/api";
  import Icon from "./Icon.svelte";

  let { lab }: { lab: LabWith<"dismiss"> } = $props();

  function describe({ kind, message }: Refusal): string {
    if (kind === "translated") return message;
    if (kind === "link" || kind === "trace" || kind === "rerun") return t(`problem.${kind}`);
    if (kind === "forbidden" || kind === "spent") return t(`problem.${kind}`);
    return t("problem.refused", { message });
  }
</script>

{#if lab.problem}
  <p class="problem" role="alert">
    <Icon name="error" />
    <span>{describe(lab.problem)}</span>
    <button class="button quiet icon" aria-label={t("dialog.close")} onclick={() => lab.dismiss()}>
      <Icon name="close" size={16} />
    </button>
  </p>
{/if}

<style>
  .problem {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.625rem;
    padding: 0.125rem 0.25rem 0.125rem 0.875rem;
    border: 1px solid var(--danger);
    border-radius: var(--r-m);
    background: var(--danger-bg);
    color: var(--danger);
    font-size: var(--t-14);
  }

  span {
    flex: 1;
    padding-block: 0.25rem;
    color: var(--text);
    overflow-wrap: anywhere;
  }
</style>
