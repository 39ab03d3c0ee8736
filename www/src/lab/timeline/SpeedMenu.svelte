<!-- The playback speed, and the commands that jump through time. -->
<script lang="ts">
  import { SPEEDS } from "../../engine/model/playback/playback-speed";
  import { advanceBy, runUntilQuiet } from "../actions/playback-commands";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";
  import Menu from "../../ui/Menu.svelte";

  let { lab }: { lab: LabWith<"player"> } = $props();

  const PRESET_SECONDS = [0.1, 1, 3, 10];
  const SECONDS_MAX = 600;

  const id = $props.id();
  let seconds = $state(8);

  const speedText = (speed: number): string => t("timeline.speed.value", { speed });
</script>

<Menu label={t("timeline.speed.menu", { speed: speedText(lab.speed) })} align="end">
  {#snippet trigger()}{speedText(lab.speed)}<Icon name="down" size={14} />{/snippet}
  {#snippet children(close)}
    {const closeAnd = $derived((command: () => unknown) => {
      close();
      command();
    })}
    <div class="panel">
      <h2 id="{id}-speed">{t("timeline.speed")}</h2>
      <div class="segment" role="group" aria-labelledby="{id}-speed">
        {#each SPEEDS as speed (speed)}
          <button
            aria-pressed={speed === lab.speed}
            onclick={() => closeAnd(() => lab.player.setSpeed(speed))}
          >
            {speedText(speed)}
          </button>
        {/each}
      </div>
      {#if lab.hasTranscript}
        <label class="row option">
          <input
            type="checkbox"
            checked={lab.waitsForReader}
            onchange={(event) =>
              lab.player.configure({ waitsForReader: event.currentTarget.checked })
            }
          />
          {t("timeline.speed.beats")}
        </label>
      {/if}
      <h2 id="{id}-advance">{t("timeline.advance")}</h2>
      <div class="row" role="group" aria-labelledby="{id}-advance">
        {#each PRESET_SECONDS as preset (preset)}
          <button class="button" onclick={() => closeAnd(() => advanceBy(lab, preset * 1000))}>
            {preset} s
          </button>
        {/each}
      </div>
      <form
        class="row"
        onsubmit={(event) => {
          event.preventDefault();
          closeAnd(() => advanceBy(lab, seconds * 1000));
        }}
      >
        <input
          class="input"
          type="number"
          required
          min="0.001"
          max={SECONDS_MAX}
          step="any"
          aria-label={t("timeline.advance.seconds")}
          bind:value={seconds}
        />
        <span>s</span>
        <button class="button">{t("timeline.advance.apply")}</button>
      </form>
      <hr />
      <button
        class="button quiet strong command"
        onclick={() => closeAnd(() => runUntilQuiet(lab))}
      >
        <Icon name="end" size={16} />{t("timeline.runUntilQuiet")}
      </button>
      <button
        class="button quiet strong command"
        onclick={() => closeAnd(() => lab.player.toStart())}
      >
        <Icon name="start" size={16} />{t("timeline.toStart")}
      </button>
    </div>
  {/snippet}
</Menu>

<style>
  .panel {
    display: grid;
    width: 17.5rem;
    padding: 0 0.375rem;
  }

  h2 {
    margin: 0.5rem 0 0.375rem;
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 600;
  }

  .segment button {
    padding: 0 0.25rem;
  }

  .row {
    display: flex;
    align-items: center;
    gap: 0.375rem;
    margin-bottom: 0.5rem;
  }

  .option {
    min-height: var(--control);
    margin: 0.25rem 0 0;
  }

  .row > .button {
    flex: 1;
    padding: 0 0.5rem;
  }

  .input {
    width: 7.5rem;
  }

  .panel hr {
    margin-inline: 0;
  }

  .command {
    justify-content: start;
    margin-inline: -0.375rem;
  }
</style>
