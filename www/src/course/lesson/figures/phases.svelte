<!-- A sequence diagram of the run's messages between a follower and its leader, in Zab's phases. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { FAMILY_OF } from "../zab-phases";
  import { messagesByPhase } from "./phase-messages";

  let { lab }: { lab: LabView } = $props();

  const follower = $derived(lab.stepPicture?.servers.find(({ up }) => up?.role === "Following"));
  const leader = $derived(follower?.up?.leader);
  const record = $derived(lab.recording?.record);
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be focusable) -->
<div class="phases" tabindex="0" role="group" aria-label={t("lesson.phases")}>
  {#if record && follower && leader}
    <p>
      <b>{t("lesson.phases.follower", { server: `S${follower.sid}` })}</b>
      <b>{t("lesson.phases.leader", { server: `S${leader}` })}</b>
    </p>
    {#each messagesByPhase(record, lab.position, follower.sid, leader) as [phase, messages] (phase)}
      <section
        style:--color="var(--m-{FAMILY_OF[phase]})"
        style:--tint="var(--tint-m-{FAMILY_OF[phase]})"
      >
        <div>
          <h3>{t(`lesson.phase.${phase}`)}</h3>
          {t(`lesson.phase.${phase}.result`)}
        </div>
        <ol class="plain-list">
          {#each messages as { kind, toLeader }, index (index)}
            <li class={["message", { back: !toLeader }]}>
              <span class="visually-hidden">S{toLeader ? follower.sid : leader}</span>
              {kind}
            </li>
          {:else}
            <li>{t("lesson.phases.empty")}</li>
          {/each}
        </ol>
      </section>
    {/each}
  {/if}
</div>

<style>
  .phases {
    display: grid;
    align-content: safe center;
    gap: 0.25em;
    padding: 0.25em max(0.5em, 50% - 24em);
    font-size: clamp(0.75rem, min(2.15vh, 3.2vw), 1.5rem);
    overflow-y: auto;
  }

  p {
    display: flex;
    justify-content: space-between;
    margin-inline-start: 44%;
  }

  section {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: center;
    gap: 0.5em;
    padding-inline: 0.75em 4%;
    border-radius: var(--r-s);
    background: var(--tint);
  }

  h3 {
    font-size: 1.2em;
  }

  ol {
    display: grid;
    align-content: center;
    align-self: stretch;
    padding-block: 0.25em;
    border-inline: 2px solid var(--text);
    text-align: center;
  }

  .message {
    display: flex;
    align-items: center;
    gap: 0.5em;
    font-weight: 700;
    line-height: 1.7;
  }

  .back {
    flex-direction: row-reverse;
  }

  .message::before,
  .message::after {
    content: "";
    flex: 1;
    height: 2px;
    background: var(--color);
  }

  .message::after {
    --head: calc(100% - 10px);
    height: 10px;
    clip-path: polygon(
      0 40%,
      var(--head) 40%,
      var(--head) 0,
      100% 50%,
      var(--head) 100%,
      var(--head) 60%,
      0 60%
    );
  }

  .back::after {
    scale: -1 1;
  }
</style>
