<script lang="ts">
  import { onDestroy } from "svelte";

  import type { EditorStart } from "../../lab/editor/initial-content";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { FILE_SIZE_MAX } from "../../engine/model/storage/run-file";
  import Dialog from "../../ui/Dialog.svelte";
  import OpenFileButton from "../../ui/OpenFileButton.svelte";
  import { openRun } from "../open-file-or-paste";

  type Props = {
    lab: LabWith<"player" | "opener" | "queries" | "refuse" | "dismiss">;
    onopened: () => void;
    /** Called with a file that belongs in the editor. */
    onedit: (start: EditorStart) => void;
    onclose: () => void;
  };
  let { lab, onopened, onedit, onclose }: Props = $props();

  let text = $state("");
  let opening = $state(false);
  let error = $state("");

  const controller = new AbortController();
  onDestroy(() => controller.abort());

  async function open(source: string | File): Promise<void> {
    if (opening) return;
    opening = true;
    error = "";
    const opened = await openRun(lab, source, controller.signal);
    opening = false;
    if (opened) return opened === true ? onopened() : onedit(opened);
    error = lab.problem?.message ?? "";
    lab.dismiss();
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    void open(text);
  }

  /** The field would join the lines of a pasted script or `zoo.cfg`. */
  function onpaste(event: ClipboardEvent): void {
    const pasted = event.clipboardData?.getData("text") ?? "";
    if (!/[\r\n]/.test(pasted.trim())) return;
    event.preventDefault();
    void open(pasted);
  }
</script>

<Dialog title={t("open.title")} {onclose}>
  <form {onsubmit}>
    <label class="field">
      {t("open.link")}
      <!-- svelte-ignore a11y_autofocus -->
      <input
        name="link"
        data-paste-limit={FILE_SIZE_MAX}
        required
        autofocus
        autocomplete="off"
        spellcheck="false"
        bind:value={text}
        {onpaste}
      />
    </label>
    <button class="button primary">{t("open.submit")}</button>
  </form>
  <div class="file">
    <OpenFileButton onfile={open} />
    <p class="muted">{t("open.formats")}</p>
  </div>
  <p role="status">{opening ? t("drop.opening") : ""}</p>
  {#if error}<p class="error" role="alert">{error}</p>{/if}
</Dialog>

<style>
  form,
  .file {
    display: flex;
    align-items: end;
    gap: 0.75rem;
  }

  .field {
    flex: 1;
  }

  .file {
    align-items: center;
    margin-top: 1.25rem;
  }

  .file :global(.button) {
    flex: none;
  }

  p {
    font-size: var(--t-13);
  }

  .error {
    margin-top: 1rem;
    color: var(--danger);
    font-size: var(--t-14);
    overflow-wrap: anywhere;
  }
</style>
