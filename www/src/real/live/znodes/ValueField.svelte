<!-- A znode's value as text, JSON or hex. Changing the format never changes the bytes. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import {
    defaultFormat,
    type Edit,
    type Format,
    FORMATS,
    isJson,
    lossyText,
    toEdit,
    toHexPage,
  } from "./text-json-hex";

  type Props = {
    /** The stored bytes, or those of `edit`. Null if `edit` is not valid. */
    bytes: Uint8Array | null;
    edit?: Edit | undefined;
    /** Without it, the value is read-only. */
    onedit?: (edit: Edit) => void;
  };
  let { bytes, edit, onedit }: Props = $props();

  /** A browser is slow to lay out larger values. Their hex is paged, and their text starts as a preview. */
  const LARGE_BYTES = 64 * 1024;
  const PAGE_BYTES = 4096;

  const id = $props.id();
  let chosen = $state<Format>();
  let showsAll = $state(false);
  let pageStart = $state(untrack(() => startOf(edit)));

  const format = $derived(chosen ?? edit?.format ?? (bytes ? defaultFormat(bytes) : "text"));
  const showsEdit = $derived(
    edit?.format === format && (!edit.outside || startOf(edit) === pageStart),
  );
  const isLarge = $derived(bytes !== null && bytes.length > LARGE_BYTES);
  const isPreview = $derived(isLarge && !showsAll && !showsEdit && format !== "hex");
  /** Null if the value cannot be edited as it is shown. */
  const shown = $derived.by(() => {
    if (showsEdit || !bytes) return edit ?? null;
    if (isLarge && format === "hex") return toHexPage(bytes, pageStart, PAGE_BYTES);
    return isPreview ? null : toEdit(bytes, format);
  });
  const text = $derived.by(() => {
    if (shown || !bytes) return shown?.text ?? "";
    return lossyText(isLarge ? bytes.subarray(0, PAGE_BYTES) : bytes);
  });
  const remark = $derived.by(() => {
    if (!bytes) return t("gateway.value.invalidHex");
    if (isPreview) return t("gateway.value.preview", { shown: PAGE_BYTES, count: bytes.length });
    if (!shown) return t(format === "json" ? "gateway.value.notJson" : "gateway.value.notText");
    if (edit?.format !== "json") return "";
    return t(isJson(edit.text) ? "gateway.value.savesFormatted" : "gateway.value.invalidJson");
  });

  function startOf(edit: Edit | undefined): number {
    return edit?.outside?.before.length ?? 0;
  }

  function oninput(text: string): void {
    if (!shown) return;
    const changed = { ...shown, text };
    if (changed.outside) pageStart = startOf(changed);
    onedit?.(changed);
  }

  function scrollToStartOfPage(area: HTMLElement): void {
    void pageStart;
    area.scrollTop = 0;
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.currentTarget.form?.requestSubmit();
  }
</script>

<div class="znode-stack value">
  <div class="head">
    <label for={id}>{t("gateway.value")}</label>
    <div class="segment" role="group" aria-label={t("gateway.value.format")}>
      {#each FORMATS as option (option)}
        <button
          type="button"
          aria-pressed={option === format}
          disabled={!bytes && option !== format}
          onclick={() => (chosen = option)}
        >
          {t(`gateway.format.${option}`)}
        </button>
      {/each}
    </div>
  </div>
  <textarea
    {id}
    class="input mono"
    name="value"
    rows={Math.max(3, text.split("\n", 10).length)}
    autocapitalize="off"
    autocomplete="off"
    spellcheck="false"
    dir="ltr"
    style:text-wrap="wrap"
    readonly={!shown || !onedit}
    aria-invalid={!bytes}
    aria-describedby="{id}-remark"
    value={text}
    oninput={({ currentTarget }) => oninput(currentTarget.value)}
    {onkeydown}
    {@attach scrollToStartOfPage}
  ></textarea>
  <p id="{id}-remark" class={bytes ? "muted" : "znode-error"} hidden={!remark}>{remark}</p>
  {#if shown?.outside && bytes}
    {const start = $derived(startOf(shown))}
    {const end = $derived(bytes.length - shown.outside.after.length)}
    <div class="head">
      <button
        type="button"
        class="button quiet icon"
        aria-label={t("gateway.value.previous")}
        aria-disabled={start === 0}
        onclick={() => (pageStart = Math.max(0, start - PAGE_BYTES))}
      >
        <Icon name="back" size={16} />
      </button>
      <p class="muted" role="status">
        {t("gateway.value.page", { first: start + 1, last: end, count: bytes.length })}
      </p>
      <button
        type="button"
        class="button quiet icon"
        aria-label={t("gateway.value.next")}
        aria-disabled={end === bytes.length}
        onclick={() => (pageStart = end < bytes.length ? Math.max(end, start + 1) : start)}
      >
        <Icon name="forward" size={16} />
      </button>
    </div>
  {:else if isPreview}
    <button type="button" class="button" onclick={() => (showsAll = true)}>
      {t(onedit ? "gateway.value.showAll" : "gateway.value.showAllReadOnly")}
    </button>
  {/if}
</div>

<style>
  .value {
    justify-items: start;
    gap: 0.375rem;
  }

  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    justify-self: stretch;
    gap: 0.5rem;
  }

  label {
    font-weight: 600;
  }
</style>
