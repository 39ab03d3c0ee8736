<!-- The quorum that stored the last write, the quorum that then voted, and their overlap. Fills its parent. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { measure, UNMEASURED } from "../../ui/measure";
  import { isPaxosRun, overlapOf } from "./overlaps";
  import QuorumFigure from "./QuorumFigure.svelte";
  import { runFigure } from "./run-figure";

  type Props = {
    lab: LabView;
    /** Shows the last transaction that the leader had at its election, committed or not. */
    inherited?: boolean;
    /** The hosts to highlight. */
    focus?: ReadonlySet<string> | undefined;
    /** The entries to highlight. */
    zxids?: readonly string[] | undefined;
  };
  let { lab, inherited = false, focus, zxids }: Props = $props();

  let size = $state.raw(UNMEASURED);

  const isPaxos = $derived(isPaxosRun(lab));
  const shown = $derived.by(() => {
    const { stepPicture, recording } = lab;
    if (!stepPicture) return null;
    if (!inherited) {
      const pair = overlapOf(lab);
      return pair && runFigure(pair, stepPicture.servers);
    }
    const pair = stepPicture.facts.overlaps.inherited;
    if (!pair) return null;
    const atElection = stepPicture.servers.map(
      (server) => recording?.record.server(server.sid, pair.position) ?? server,
    );
    return runFigure(pair, atElection, true);
  });
</script>

<section class="quorum-view" aria-label={t("quorum.title")}>
  {#if shown}
    {const { figure, descriptions, verdict, isLost } = $derived(shown)}
    <div class="room" {@attach measure((measured) => (size = measured))}>
      {#if size.width > 0}
        <QuorumFigure {figure} {descriptions} {focus} {zxids} room={size} calm />
      {/if}
    </div>
    <p class={{ "text-danger": isLost }} data-spoiler>{verdict}</p>
  {:else}
    <p class="empty muted">{t(isPaxos ? "quorum.paxos.none" : "quorum.zab.none")}</p>
  {/if}
</section>

<style>
  .quorum-view {
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 0.5rem;
    width: 100%;
    container-type: inline-size;
    height: 100%;
    /* The view switch, if it lies over the view. */
    padding: clamp(0.5rem, var(--switch-width, 0rem), 3rem) 0.25rem 0.75rem;
  }

  .room {
    display: flex;
    align-items: center;
    flex: 0 1 clamp(13rem, 55cqi, 22rem);
    min-height: 0;
  }

  p {
    padding: 0 0.5rem;
    font-size: clamp(0.8125rem, 3.8cqi, 1.1875rem);
    font-weight: 600;
    line-height: 1.3;
    text-align: center;
    text-wrap: balance;
    overflow-wrap: anywhere;
  }

  .empty {
    font-size: clamp(0.8125rem, 3.8cqi, 1rem);
    font-weight: 400;
  }
</style>
