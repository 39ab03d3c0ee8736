<!-- Gives the present branch a name of the reader's own. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("runs");
</script>

<script lang="ts">
  import type { LabApi, Lane } from "../model/api";
  import Dialog from "./Dialog.svelte";
  import Icon from "./Icon.svelte";
  import { laneName } from "./lane-name";

  let { lab }: { lab: LabApi } = $props();

  let lane = $state.raw<Lane>();
  let name = $state("");
  const ask = (): void => {
    lane = lab.lanes.find(({ current }) => current);
    name = lane?.name ?? "";
  };
</script>

<button class="button quiet" data-rename aria-label={t("rename.title")} title={t("rename.title")} onclick={ask}><Icon name="write" size={16} /></button>
{#if lane}
  {@const { id } = lane}
  <Dialog title={t("rename.title")} onclose={() => { lane = undefined; }}>
    <form method="dialog" onsubmit={() => lab.nameBranch(id, name)}>
      <label class="field">
        {t("rename.name")}
        <!-- svelte-ignore a11y_autofocus (the dialog is for nothing else) -->
        <input
          autofocus maxlength="40" autocomplete="off" placeholder={laneName({ ...lane, name: null }, lab.picture?.servers ?? [])}
          bind:value={name} onfocus={(event) => event.currentTarget.select()}
        />
      </label>
      <p class="muted">{t("rename.note")}</p>
      <button class="button primary">{t("rename.do")}</button>
    </form>
  </Dialog>
{/if}

<style>
  [data-rename] { flex: none; min-height: 28px; margin-inline-start: -8px; padding: 0; }
  form { display: grid; gap: 12px; font-size: var(--t-14); }
  .primary { justify-self: end; }

  /* The bar has no room for the branch. The comparison has this button, too. */
  @media (width < 60em) {
    :global(.top) > [data-rename] { display: none; }
  }
</style>
