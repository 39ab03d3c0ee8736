<!-- Zab's four phases, of which the one that the current step is about stands out. -->
<script lang="ts">
  import type { Phase } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { FAMILY_OF, PHASES } from "./zab-phases";

  let { current }: { current: Phase | undefined } = $props();
</script>

<ol class="plain-list" aria-label={t("lesson.phases.all")}>
  {#each PHASES as phase, index (phase)}
    <li
      aria-current={phase === current ? "step" : undefined}
      style:--color="var(--m-{FAMILY_OF[phase]})"
      style:--tint="var(--tint-m-{FAMILY_OF[phase]})"
    >
      {#if index > 0}<Icon name="forward" size={12} />{/if}
      <span>{t(`lesson.phase.${phase}`)}</span>
    </li>
  {/each}
</ol>

<style>
  ol,
  li {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: center;
  }

  ol {
    margin-block: -0.25rem -0.125rem;
    color: var(--muted);
    font-size: var(--t-13);
    font-weight: 650;
  }

  span {
    margin-inline: 0.25rem;
    padding-inline: 0.625rem;
    border-radius: 1rem;
    line-height: 1.375rem;
  }

  [aria-current] span {
    outline: 2px solid var(--color);
    outline-offset: -2px;
    background: var(--tint);
    color: var(--text);
  }

  @media (width < 45em) {
    ol {
      font-size: var(--t-12);
    }

    span {
      margin-inline: 0;
      padding-inline: 0.125rem;
    }

    [aria-current] span {
      padding-inline: 0.4375rem;
    }
  }
</style>
