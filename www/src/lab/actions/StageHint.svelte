<!-- One line at the bottom of the stage: a notice, or the reason for a pause. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { idleSecondsAhead } from "./held-message-warning";
  import { currentNotice } from "./notice.svelte";

  let { lab }: { lab: LabWith<"player"> } = $props();

  /** Identifies the connections on which messages are held. */
  const held = $derived(
    [
      ...new Set(
        lab.stepPicture?.flights.flatMap((message) => (message.held ? [message.flight.lane] : [])),
      ),
    ]
      .sort()
      .join(" "),
  );
  const idleSeconds = $derived(
    held !== "" && lab.playing ? idleSecondsAhead(lab.position, (at) => lab.frameAt(at)) : null,
  );

  // Playback pauses once per hold, before the connection times out, and resumes on release.
  let warning = $state.raw<{ held: string; seconds: number } | null>(null);
  $effect(() => {
    if (idleSeconds === null || held === warning?.held) return;
    warning = { held, seconds: idleSeconds };
    untrack(() => lab.player.wait("held", true));
  });
  $effect(() => {
    if (!warning || held === warning.held) return;
    warning = null;
    untrack(() => lab.player.wait("held", false));
  });

  const status = $derived.by(() => {
    const notice = currentNotice();
    if (notice) return t(notice);
    if (lab.waitsFor("held")) return t("actions.paused.held", { count: warning?.seconds ?? 0 });
    return lab.waitsFor("message") && lab.selection?.kind === "flight"
      ? t("actions.paused.message")
      : "";
  });
</script>

<div class="hint" data-export="skip">
  <p role="status" class={{ status: status !== "" }}>{status}</p>
</div>

<style>
  .hint {
    position: absolute;
    z-index: 19;
    inset: auto 0.75rem 0.25rem;
    display: grid;
    justify-items: center;
    font-size: var(--t-12);
    line-height: 1.35;
    text-align: center;
  }

  .status {
    margin-bottom: 0.125rem;
    padding: 0.25rem 0.75rem;
    border-radius: 0.625rem;
    background: var(--ink-btn);
    color: var(--ink-btn-text);
    font-size: var(--t-13);
    font-weight: 600;
  }
</style>
