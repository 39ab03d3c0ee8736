<!-- Zab's four phases in plain words, and the way from the last back to the first. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import { FAMILY_OF, PHASES } from "../zab-phases";
</script>

<div class="cycle">
  <ol class="plain-list">
    {#each PHASES as phase, index (phase)}
      <li
        style:--color="var(--m-{FAMILY_OF[phase]})"
        style:--tint="var(--tint-m-{FAMILY_OF[phase]})"
      >
        {#if index > 0}
          <span class="arrow"><Icon name="forward" size={20} /></span>
        {/if}
        <h3>{index + 1}. {t(`lesson.phase.${phase}`)}</h3>
        {t(`lesson.phase.${phase}.plain`)}
      </li>
    {/each}
  </ol>
  <p><span>{t("lesson.phases.again")}</span></p>
</div>

<style>
  .cycle {
    display: flex;
    flex-direction: column;
    padding: 0.5rem max(1rem, 50% - 34rem) 1.25rem;
    font-size: var(--t-18);
  }

  /* These center the figure, and leave its top in view if it overflows. */
  .cycle::before,
  .cycle::after {
    content: "";
    flex: 1;
  }

  ol {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
    gap: 1.75rem;
  }

  li {
    position: relative;
    padding: 1.25rem 0.75rem;
    border: 2px solid var(--color);
    border-radius: var(--r-l);
    background: var(--tint);
    text-align: center;
  }

  h3 {
    font-size: 1.15em;
  }

  .arrow {
    position: absolute;
    top: calc(50% - 10px);
    right: calc(100% + 0.375rem);
  }

  /* The line from the last phase back to the first. */
  p {
    position: relative;
    height: 3rem;
    margin: 0.25rem 11% 0;
    border: 2px solid var(--muted);
    border-top: 0;
    border-radius: 0 0 var(--r-l) var(--r-l);
    text-align: center;
  }

  p::before {
    content: "";
    position: absolute;
    top: -2px;
    left: -8px;
    width: 14px;
    height: 12px;
    background: var(--muted);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }

  p span {
    position: relative;
    top: calc(100% - 0.7em);
    padding-inline: 0.75rem;
    background: var(--board);
  }

  @media (width < 60em), (height < 36em) {
    .cycle {
      padding-bottom: 0;
      font-size: var(--t-14);
    }

    ol {
      grid-template-columns: 1fr;
      gap: 0.375rem;
    }

    li {
      padding: 0.25rem 0.75rem;
      text-align: start;
    }

    p {
      height: auto;
      margin: 0.375rem 0 0;
      border: 0;
    }

    p span {
      position: static;
    }

    .arrow,
    p::before {
      display: none;
    }
  }
</style>
