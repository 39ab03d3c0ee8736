<!-- Leads through a scenario's key moments, and explains the last one that the run has reached. -->
<script module lang="ts">
  export type KeyMoment = { text: Article; position: number };
</script>

<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { LabWith } from "../engine/model/api";
  import Icon from "../ui/Icon.svelte";
  import Prose from "./Prose.svelte";
  import type { Article } from "./texts";

  type Props = {
    lab: LabWith<"player">;
    moments: readonly KeyMoment[];
    /** Jumps to a step of the script. */
    seek: (position: number) => Promise<void>;
  };
  let { lab, moments, seek }: Props = $props();

  /** The longest time for playing from one moment to the next, at speed 1. */
  const PLAY_MS = 12_000;

  /** The explanations are true only for the script's own branch. */
  const current = $derived(
    lab.cursor.branch === 0
      ? moments.findLastIndex(({ position }) => position <= lab.position)
      : -1,
  );
  const shown = $derived(moments[current]?.text[currentLanguage()]);
  const next = $derived(lab.cursor.branch === 0 ? moments[current + 1] : undefined);

  async function advance(): Promise<void> {
    if (!next) return seek(moments[0]?.position ?? 0);
    const { position } = next;
    if (lab.playing || position <= lab.position) return seek(position);
    if (await lab.player.reach(position)) await lab.player.playTo(position, PLAY_MS);
  }

  function buttonIcon(): "restart" | "end" | "play" {
    if (!next) return "restart";
    return lab.playing ? "end" : "play";
  }
</script>

<div class="moments">
  <ol class="plain-list" aria-label={t("scenario.moments")}>
    {#each moments as { text, position }, index (text.key)}
      {@const { title } = text[currentLanguage()]}
      <li>
        <button
          class="button"
          class:quiet={index !== current}
          aria-current={index === current ? "step" : undefined}
          aria-label="{index + 1}. {title}"
          {title}
          onclick={() => seek(position)}
        >
          {index + 1}
        </button>
      </li>
    {/each}
  </ol>
  <button class="button" class:primary={next} data-next-moment onclick={advance}>
    <Icon name={buttonIcon()} size={16} />
    {t(next ? "scenario.next" : "scenario.again")}
  </button>
  <div class="explanation" aria-live="polite">
    {#if shown}
      <h3>{shown.title}</h3>
      <Prose paragraphs={shown.paragraphs} />
    {/if}
  </div>
</div>

<style>
  .moments {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0.625rem 0.25rem;
  }
  ol {
    display: flex;
  }
  ol button {
    min-width: 2.75rem;
  }
  /* On a phone, a change of height would move the stage. */
  .explanation {
    flex-basis: 100%;
    min-height: calc(3.2em * var(--line-height));
  }
  h3 {
    font-size: var(--t-16);
  }
</style>
