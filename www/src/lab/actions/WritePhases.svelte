<!-- The phases of the last write. One button pauses the run in a phase, and one crashes the leader there. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Menu from "../../ui/Menu.svelte";
  import { isWrite, phasesOf, WRITE_PHASES } from "./quick-write";

  let { lab }: { lab: LabWith<"player" | "edits"> } = $props();

  const action = $derived(lab.actions.findLast(({ position }) => position <= lab.position));
  const start = $derived(action && isWrite(action.details) ? action.position : null);
  const phases = $derived(start === null || !lab.recording ? null : phasesOf(lab, start));
  const current = $derived(
    [...(phases ?? [])].findLast(([, position]) => position <= lab.position)?.[0],
  );

  /** Free play opens after a write of its own. */
  const isUntouched = $derived(lab.position === lab.preparedSteps && !lab.canUndo);

  function pauseAt(position: number): void {
    lab.player.pause();
    lab.player.seekPosition(position);
  }

  async function crashAt(position: number): Promise<void> {
    pauseAt(position);
    const leader = lab.picture?.ensemble?.leader;
    if (leader && (await lab.edits.act(`crash ${leader}`)) && !lab.reducedMotion) lab.player.play();
  }
</script>

{#if phases?.has("request") && !isUntouched}
  <Menu label={t("actions.write.title")} align="end">
    {#snippet trigger()}<Icon name="write" size={16} />{#if viewport.wide}{t(
          "actions.write.title",
        )}{/if}{/snippet}
    {#snippet children(close)}<section>
        <p class="muted">{t("actions.write.hint")}</p>
        <ol class="plain-list">
          {#each WRITE_PHASES as phase (phase)}
            {@const position = phases.get(phase)}
            {@const name = t(`actions.write.${phase}`)}
            {#if position !== undefined}
              <li>
                <button
                  class="button"
                  data-phase={phase}
                  aria-label={t("actions.write.pause", { phase: name })}
                  aria-pressed={phase === current}
                  onclick={() => pauseAt(position)}
                >
                  {name}
                </button>
                <button
                  class="button quiet"
                  data-crash-at={phase}
                  aria-label={t("actions.write.crash", { phase: name })}
                  title={t("actions.write.crash", { phase: name })}
                  onclick={() => {
                    close();
                    void crashAt(position);
                  }}
                >
                  <Icon name="crash" size={14} />
                </button>
              </li>
            {/if}
          {/each}
        </ol>
      </section>{/snippet}
  </Menu>
{/if}

<style>
  section {
    display: grid;
    gap: 0.375rem;
    max-width: 21rem;
    padding: 0.375rem;
  }

  ol {
    display: flex;
    gap: 0.125rem;
  }

  li {
    display: grid;
    flex: 1 1 auto;
  }

  li .button {
    padding: 0 0.375rem;
    font-size: var(--t-12);
  }
</style>
