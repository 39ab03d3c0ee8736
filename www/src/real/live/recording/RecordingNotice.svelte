<!-- Says why the timeline does not reach the present, and offers a new recording. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import type { RecordingStatus } from "../status-types";
  import type { RecordedLab } from "./recorded-lab";
  import RestDialog from "./RestDialog.svelte";
  import RestartDialog from "./RestartDialog.svelte";
  import { stopText } from "./wording";

  type Props = {
    lab: RecordedLab;
    /** The state of the recording in `zablab up`. */
    recording?: RecordingStatus | undefined;
    /** Restarts the servers with a new recording. */
    onrestart?: (() => Promise<unknown>) | undefined;
    /** False while another page is shown. */
    visible?: boolean;
  };
  let { lab, recording, onrestart, visible = true }: Props = $props();

  /** For these reasons, a new recording would end at once too. */
  const PERMANENT = ["disabled", "too-many-servers", "unsupported"];

  let confirming = $state(false);
  let showsRest = $state(false);

  const unreplayed = $derived(lab.backend.summary?.rest);

  // A hidden modal dialog would block the page that is shown.
  $effect(() => {
    if (visible) return;
    confirming = false;
    showsRest = false;
  });

  const notice = $derived.by(() => {
    if (lab.backend.waitsWith)
      return { text: t(`recording.outdated.${lab.backend.waitsWith}`), detail: "" };
    const { stop, hasSteps, isFile } = lab.backend;
    const isOff = recording?.state === "off";
    const detail = recording?.message ?? "";
    const advice = recording?.reason === "data-too-large" ? t("recording.stop.dataTooLarge") : "";
    if (isOff && !hasSteps) return { text: `${t("recording.stop.off")} ${advice}`, detail };
    const shown = hasSteps ? t(isFile ? "recording.stop.file" : "recording.stop.live") : "";
    const rest = `${shown} ${advice}`;
    // The replay may be far behind the end of the recording.
    const hasEnded = isOff || recording?.state === "full";
    if (!stop) return hasEnded ? { text: `${t("recording.stop.ended")} ${rest}`, detail } : null;
    if (stop.reason === "failed") return { text: stopText(stop), detail: stop.message };
    if (isFile && stop.reason === "end") return null;
    if (stop.reason === "rerun") return { text: stopText(stop), detail: "" };
    const isExplained = stop.reason === "outdated" || (stop.reason === "full" && !isOff && !isFile);
    return { text: `${stopText(stop)} ${rest}`, detail: isExplained ? "" : stop.message };
  });
</script>

{#if notice}
  <div class="notice" role="status">
    <Icon name="warning" size={16} />
    <p>
      {notice.text}
      {#if notice.detail}<small class="muted" lang="en">({notice.detail})</small>{/if}
    </p>
    {#if lab.backend.waitsWith}
      <!-- Elsewhere, the banner has this button. -->
      {#if lab.backend.atPresent}
        <button class="button" onclick={() => lab.backend.backToNow()}>
          {t("recording.backToNow")}
        </button>
      {/if}
    {:else if unreplayed}
      <button class="button" onclick={() => (showsRest = true)}>{t("recording.rest.show")}</button>
    {:else if onrestart && !PERMANENT.includes(recording?.reason ?? "")}
      <button class="button" onclick={() => (confirming = true)}>{t("recording.restart")}</button>
    {/if}
  </div>
{/if}
{#if showsRest && unreplayed}
  <RestDialog rest={unreplayed} onclose={() => (showsRest = false)} />
{/if}
{#if confirming && onrestart}
  <RestartDialog
    discards={lab.backend.hasSteps}
    onconfirm={() => lab.backend.discardFor(onrestart)}
    onclose={() => (confirming = false)}
  />
{/if}

<style>
  .notice {
    display: flex;
    align-items: center;
    gap: 0.625rem;
    padding: 0.375rem 0.875rem 0.5rem 1.25rem;
    border-top: 1px solid var(--hair);
    background: var(--raised);
    font-size: var(--t-13);
    line-height: 1.35;
  }

  p {
    flex: 1;
    overflow-wrap: anywhere;
  }

  small {
    font-size: var(--t-12);
  }

  .button {
    flex: none;
  }

  @media (width < 45em) {
    .notice {
      padding-inline: 0.5rem;
      font-size: var(--t-12);
    }
  }
</style>
