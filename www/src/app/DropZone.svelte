<!-- Opens a file or link that is dropped anywhere on the page. -->
<script lang="ts">
  import type { EditorStart } from "../lab/editor/initial-content";
  import { t } from "../i18n/t.svelte";
  import type { LabWith } from "../engine/model/api";
  import { showInTopLayer } from "../ui/top-layer";

  type Props = {
    lab: LabWith<"player" | "opener" | "queries" | "refuse" | "dismiss">;
    /** Called before the dropped run is opened. */
    ondrop: () => void;
    onopened?: () => void;
    /** Called with a file that belongs in the editor. */
    onedit?: (start: EditorStart) => void;
  };
  let { lab, ondrop, onopened, onedit }: Props = $props();

  /** The progress message appears only if opening takes longer than this. */
  const PROGRESS_DELAY_MS = 300;

  let dragging = $state(false);
  let opening = $state(false);
  let startedInPage = false;
  let controller = new AbortController();

  function carriesRun({ dataTransfer, target }: DragEvent): boolean {
    const types = dataTransfer?.types ?? [];
    const isLink = types.includes("text/uri-list") && !(target instanceof HTMLInputElement);
    return !startedInPage && (types.includes("Files") || isLink);
  }

  function ondragover(event: DragEvent): void {
    if (!carriesRun(event)) return;
    event.preventDefault();
    dragging = true;
  }

  function handleDrop(event: DragEvent): void {
    dragging = false;
    // The log reader may have taken the files.
    if (event.defaultPrevented || !carriesRun(event)) return;
    event.preventDefault();
    const [file, ...others] = event.dataTransfer?.files ?? [];
    const source = file ?? event.dataTransfer?.getData("text/uri-list");
    if (source) void open(source, others);
  }

  export async function open(source: File | string, others: File[]): Promise<void> {
    ondrop();
    cancel();
    controller = new AbortController();
    const { signal } = controller;
    // The progress message would cover the question for the file's encoding.
    const showProgress = () => (opening = !document.querySelector("dialog[open]"));
    const timer = setTimeout(showProgress, PROGRESS_DELAY_MS);
    try {
      const { openRun } = await import("./open-file-or-paste");
      const opened = await openRun(lab, source, signal, others);
      if (opened === true) onopened?.();
      else if (opened) onedit?.(opened);
    } catch {
      lab.refuse(t("lazy.failed"));
    } finally {
      clearTimeout(timer);
      if (!signal.aborted) opening = false;
    }
  }

  function cancel(): void {
    controller.abort();
    opening = false;
  }
</script>

<svelte:window
  {ondragover}
  ondrop={handleDrop}
  ondragleave={({ relatedTarget }) => (dragging &&= relatedTarget !== null)}
  ondragstart={() => (startedInPage = true)}
  ondragend={() => (startedInPage = false)}
/>

{#if dragging || opening}
  <div class={["drop", { dragging }]} {@attach showInTopLayer}>
    <p role="status">{t(dragging ? "drop.here" : "drop.opening")}</p>
    {#if !dragging}<button class="button" onclick={cancel}>{t("dialog.cancel")}</button>{/if}
  </div>
{/if}

<style>
  .drop {
    position: fixed;
    z-index: 100;
    inset: 0.75rem;
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 1rem;
    width: auto;
    height: auto;
    border: 0.1875rem dashed var(--ring);
    border-radius: var(--r-xl);
    background: var(--veil);
    color: var(--text);
    font-size: var(--t-24);
    font-weight: 700;
  }

  .dragging {
    pointer-events: none;
  }
</style>
