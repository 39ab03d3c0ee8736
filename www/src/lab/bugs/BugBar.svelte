<!-- A permanent warning above a run with a known bug or a changed rule, so that its behavior is not mistaken for the protocol's. -->
<script lang="ts">
  import { bugSentence } from "../../i18n/bugs";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import BugLabel from "./BugLabel.svelte";

  type Props = {
    bugs: readonly string[];
    /** Describes a changed rule that the run imitates without a known bug. */
    altered?: string | undefined;
    oncompare?: () => void;
    /** For embeds: small type, and no border at the sides. */
    compact?: boolean;
    /** Shows only the labels on a phone, beside a text that explains them. */
    brief?: boolean;
    /** Whether the label of a reported bug leads to its report. */
    linked?: boolean;
  };
  let {
    bugs,
    altered,
    oncompare,
    compact = false,
    brief = false,
    linked = false,
  }: Props = $props();
</script>

<div class={["bugs", { compact, brief }]} role="note" aria-label={t("bugs.mode")}>
  <p>
    {#each bugs as bug (bug)}
      <BugLabel {bug} {linked} /> <span>{bugSentence(bug)}</span>
    {/each}
    {#if altered}<BugLabel /> <span>{altered}</span>{/if}
  </p>
  {#if oncompare}
    <button class="button quiet strong" aria-label={t("bugs.compare")} onclick={oncompare}>
      <Icon name="compare" size={16} /><span>{t("bugs.compare")}</span>
    </button>
  {/if}
</div>

<style>
  .bugs {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.625rem;
    border: 1px solid var(--danger);
    border-radius: var(--r-m);
    background: var(--surface);
    font-size: var(--t-13);
    line-height: 1.35;
    overflow: hidden;
  }

  .bugs::before {
    content: "";
    flex: none;
    align-self: stretch;
    width: 1.5rem;
    background: repeating-linear-gradient(
      -45deg,
      var(--danger) 0 0.375rem,
      var(--surface) 0.375rem 0.75rem
    );
  }

  p {
    flex: 1;
    padding-block: 0.25rem;
  }

  p span {
    margin-inline: 0.25rem 0.375rem;
  }

  .button {
    flex: none;
    outline-offset: -0.1875rem;
  }

  .compact {
    border-width: 0 0 1px;
    border-radius: 0;
    font-size: var(--t-12);
  }

  @media (width < 45em) {
    .bugs {
      gap: 0.5rem;
      font-size: var(--t-12);
    }

    .bugs::before {
      width: 0.75rem;
    }

    .brief p {
      padding-block: 0.125rem;
    }

    .button span,
    .brief p span {
      display: none;
    }
  }

  @media (height < 25em) {
    p span {
      display: none;
    }
  }
</style>
