<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabWith, Lane } from "../../engine/model/api";
  import Dialog from "../../ui/Dialog.svelte";
  import { branchName } from "./branch-name";

  let { lab, branch, onclose }: { lab: LabWith<"edits">; branch: Lane; onclose: () => void } =
    $props();

  let name = $state(untrack(() => branch.name ?? ""));
</script>

<Dialog title={t("timeline.rename")} {onclose}>
  <form method="dialog" onsubmit={() => lab.edits.nameBranch(branch.id, name)}>
    <label class="field">
      {t("timeline.rename.name")}
      <!-- svelte-ignore a11y_autofocus (this is the dialog's only field) -->
      <input
        autofocus
        maxlength="40"
        autocomplete="off"
        placeholder={branchName({ ...branch, name: null }, lab.picture)}
        bind:value={name}
        onfocus={(event) => event.currentTarget.select()}
      />
    </label>
    <p class="muted">{t("timeline.rename.note")}</p>
    <button class="button primary">{t("timeline.rename.apply")}</button>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: 0.75rem;
    font-size: var(--t-14);
  }

  button {
    justify-self: end;
  }
</style>
