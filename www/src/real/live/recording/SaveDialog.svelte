<!-- Saves the recording, after saying what it reveals. It takes the place of the Share dialog. -->
<script lang="ts">
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import Dialog from "../../../ui/Dialog.svelte";
  import { download } from "../../../ui/download";
  import Icon from "../../../ui/Icon.svelte";
  import type { StageView } from "../../../ui/views";
  import type { RecordedLab } from "./recorded-lab";
  import { stopText } from "./wording";

  type Props = {
    lab: RecordedLab;
    view: StageView;
    /** The element that contains the current view. */
    viewElement: HTMLElement | undefined;
    onclose: () => void;
  };
  let { lab, view, viewElement, onclose }: Props = $props();

  let error = $state("");

  const clients = $derived(
    lab.backend.credentials.map((host) => host?.toUpperCase() ?? t("recording.save.otherClients")),
  );
  const isReplayed = $derived(lab.backend.current || lab.backend.stop?.reason === "end");

  async function attempt(task: () => Promise<void>): Promise<void> {
    error = "";
    try {
      await task();
    } catch (cause) {
      const message = cause instanceof Error ? cause.message : String(cause);
      error = t("problem.refused", { message });
    }
  }

  async function saveRecording(): Promise<void> {
    const { file, isComplete } = await lab.backend.save();
    download("recording.zrec", file);
    if (isComplete) onclose();
    else error = t("recording.save.incomplete", { time: formatSeconds(lab.backend.replayedTime) });
  }

  async function saveImage(format: "png" | "svg"): Promise<void> {
    const shown = { view, viewElement };
    const { exportImage } = await import("../../../lab/export/export-image");
    const image = await exportImage(lab, shown.view, format, shown.viewElement);
    download(`${shown.view}.${format}`, image);
  }

  async function saveTranscript(): Promise<void> {
    const { transcriptText } = await import("../../../lab/export/export-image");
    download("transcript.txt", transcriptText(lab), "text/plain");
  }

  async function saveTrace(): Promise<void> {
    const file = await lab.queries.exportAs("jsonl");
    if (!file) throw new Error(lab.problem?.message);
    download(file.name, file.text, file.type);
  }
</script>

{#snippet save(label: string, task: () => Promise<void>)}
  <button class="button" onclick={() => attempt(task)}>
    <Icon name="download" size={16} />{label}
  </button>
{/snippet}

<Dialog title={t("recording.save")} {onclose}>
  <section>
    <div class="warning">
      <p><b>{t("recording.save.warning")}</b></p>
      <ul>
        <li>{t("recording.save.data")}</li>
        <li>{t("recording.save.requests")}</li>
        <li>{t("recording.save.sessions")}</li>
        {#if clients.length > 0}
          <li class="text-danger"><b>{t("recording.save.credentials", { clients })}</b></li>
        {/if}
      </ul>
      {#if !isReplayed}
        <p>{t("recording.save.unreplayed")}</p>
      {:else if clients.length === 0}
        <p>{t("recording.save.noCredentials")}</p>
      {/if}
    </div>
    {#if lab.backend.stop?.reason === "full"}
      <p>
        {stopText(lab.backend.stop)}
        {t("recording.save.ended")}
      </p>
    {/if}
    <p class="muted">{t("recording.save.usage")}</p>
    <div class="row">
      <button class="button primary" onclick={() => attempt(saveRecording)}>
        <Icon name="download" size={16} />{t("recording.save.confirm")}
      </button>
    </div>
  </section>
  <section>
    <p class="muted">{t("recording.save.other")}</p>
    <div class="row">
      {@render save(t("share.png"), () => saveImage("png"))}
      {@render save(t("share.svg"), () => saveImage("svg"))}
      {@render save(t("share.transcript"), saveTranscript)}
      {@render save(t("share.trace"), saveTrace)}
    </div>
    {#if error}<p class="text-danger" role="alert">{error}</p>{/if}
  </section>
</Dialog>

<style>
  section,
  .warning {
    display: grid;
    gap: 0.625rem;
  }

  section + section {
    margin-top: 1rem;
    padding-top: 0.875rem;
    border-top: 1px solid var(--hair);
  }

  .warning {
    gap: 0.375rem;
    padding: 0.75rem 1rem;
    border-radius: var(--r-m);
    background: var(--spot);
    font-size: var(--t-14);
  }

  ul {
    padding-inline-start: 1.125rem;
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.5rem;
  }

  .row .button {
    padding-inline: 0.625rem;
  }

  .muted {
    font-size: var(--t-13);
  }
</style>
