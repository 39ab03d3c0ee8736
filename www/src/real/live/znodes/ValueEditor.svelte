<!-- Edits the selected znode's value. It is saved only over the version that the user has seen. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { Outcome, Stat } from "../gateway/protocol";
  import type { ZnodeBrowser } from "./znode-browser.svelte";
  import { explainError } from "./errors";
  import type { Value } from "./live-tree.svelte";
  import { defaultFormat, type Edit, lossyText, toBytes, toEdit } from "./text-json-hex";
  import ValueField from "./ValueField.svelte";

  type Props = {
    browser: ZnodeBrowser;
    path: string;
    /** Undefined if the value cannot be read, or has not been read yet. */
    stored: Value | undefined;
  };
  let { browser, path, stored }: Props = $props();

  const CONFLICT_PREVIEW_BYTES = 1024;

  let overwrite = $state<HTMLElement>();
  let isSaving = $state(false);
  let outcome = $state.raw<Outcome<{ stat: Stat }> | null>(null);

  const draft = $derived(browser.drafts.get(path));
  const bytes = $derived(draft ? toBytes(draft.edit) : (stored?.bytes ?? null));
  /** The stored value, if it has changed since the edit began. */
  const conflict = $derived(
    draft && !isSaving && stored?.stat.mzxid !== draft.base.mzxid ? stored : undefined,
  );
  const canSave = $derived(
    draft !== undefined && bytes !== null && stored !== undefined && !isSaving,
  );

  function onedit(edit: Edit): void {
    const base = draft?.base ?? stored?.stat;
    if (base) browser.drafts.set(path, { edit, base });
    outcome = null;
  }

  async function save(version: number): Promise<void> {
    if (!canSave || !bytes) return;
    isSaving = true;
    outcome = null;
    outcome = await browser.save(path, bytes, version);
    isSaving = false;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    // A znode that was deleted and created again may have the same version.
    if (draft && !conflict) void save(draft.base.version);
    else overwrite?.scrollIntoView({ block: "nearest" });
  }

  /** A write that has been sent cannot be taken back. */
  function discard(): void {
    if (isSaving) return;
    browser.drafts.delete(path);
    outcome = null;
  }

  function preview({ bytes }: Value): string {
    const start = bytes.subarray(0, CONFLICT_PREVIEW_BYTES);
    const text = defaultFormat(bytes) === "hex" ? toEdit(start, "hex")?.text : lossyText(start);
    return start.length < bytes.length ? `${text}…` : (text ?? "");
  }
</script>

<form class="znode-stack" aria-label={t("data.form.edit")} {onsubmit}>
  <ValueField {bytes} edit={draft?.edit} {onedit} />
  {#if conflict}<p class="znode-error" role="alert">{t("gateway.edit.conflict")}</p>{/if}
  <div class="znode-row">
    <button class="button primary" aria-disabled={!canSave || conflict !== undefined}>
      {t("data.form.save")}
    </button>
    <button type="button" class="button quiet" aria-disabled={!draft || isSaving} onclick={discard}>
      {t("gateway.edit.discard")}
    </button>
    {#if draft}<span class="muted" style:margin-left="auto">{t("gateway.edit.unsaved")}</span>{/if}
  </div>
  <div role="status">
    {#if isSaving}
      <p>{t("gateway.waiting")}</p>
    {:else if outcome?.error && !(conflict && outcome.error.name === "BADVERSION")}
      <p class="znode-error">{explainError(outcome.error)}</p>
    {:else if outcome?.result}
      <p class="znode-ok">
        {t("gateway.edit.saved", { version: String(outcome.result.stat.version) })}
      </p>
    {:else if draft && stored && !conflict}
      <p class="muted">{t("gateway.edit.condition", { version: String(draft.base.version) })}</p>
    {/if}
  </div>
  {#if conflict}
    {const { version } = $derived(conflict.stat)}
    <label class="field">
      {t("gateway.edit.current", { version: String(version) })}
      <textarea class="mono" rows="3" dir="ltr" readonly value={preview(conflict)}></textarea>
    </label>
    <div class="znode-row" bind:this={overwrite}>
      <button type="button" class="button" aria-disabled={!canSave} onclick={() => save(version)}>
        {t("gateway.edit.overwrite", { version: String(version) })}
      </button>
    </div>
  {/if}
</form>
