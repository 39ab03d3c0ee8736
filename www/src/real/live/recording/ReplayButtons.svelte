<!-- The buttons that replay the last write and the last election of the live ensemble. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import { lastElection, lastWrite } from "./last-write-and-election";
  import type { RecordedLab } from "./recorded-lab";

  let { lab, onplay }: { lab: RecordedLab; onplay: () => void } = $props();

  /** A recording that has stopped no longer contains the last write or election. */
  const starts = $derived({
    write: lab.backend.current && lab.recording ? lastWrite(lab.recording.record) : null,
    election: lab.backend.current ? lastElection(lab.phases) : null,
  });

  function play(position: number): void {
    lab.select(null);
    lab.player.playFrom(position);
    onplay();
  }
</script>

{#each ["write", "election"] as const as kind (kind)}
  {const position = $derived(starts[kind])}
  {#if position !== null}
    <button
      class="button"
      aria-label={t(`recording.replay.${kind}.label`)}
      onclick={() => play(position)}
    >
      <Icon name="play" size={12} />{t(`recording.replay.${kind}`)}
    </button>
  {/if}
{/each}

<style>
  .button {
    flex: none;
    padding-inline: 0.625rem;
    font-size: var(--t-13);
  }

  @media (width < 45em) {
    .button {
      gap: 0.25rem;
      width: min-content;
      padding-inline: 0.5rem;
      font-size: var(--t-12);
      line-height: 1.15;
      white-space: normal;
      word-break: keep-all;
    }
  }
</style>
