<!-- The button of the user's answer, after the others have gone. It shows whether it was right.
  Screen readers hear that in the step's text. -->
<script lang="ts">
  import Icon from "../../ui/Icon.svelte";
  import RichText from "./RichText.svelte";

  type Props = {
    label: string;
    /** Null while the run that decides it is playing. */
    isCorrect: boolean | null;
    /** True beside two buttons, where a phone has room only for the verdict. */
    isCrowded: boolean;
  };
  let { label, isCorrect, isCrowded }: Props = $props();

  const verdict = $derived(isCorrect === null ? "open" : isCorrect ? "right" : "wrong");
</script>

<p class={verdict} class:crowded={isCrowded} data-chosen={verdict} aria-hidden="true">
  {#if verdict !== "open"}
    <Icon name={isCorrect ? "check" : "close"} size={18} />
  {/if}
  <span class="label"><RichText text={label} /></span>
</p>

<style>
  p {
    display: flex;
    flex: 0 1 auto;
    align-items: center;
    justify-content: center;
    gap: 0.375rem;
    min-width: 2.75rem;
    max-width: 20rem;
    padding-inline: 0.875rem;
    border: 2px solid;
    border-radius: var(--r-l);
    background: var(--surface);
    font-weight: 700;
  }

  p > :global(svg) {
    flex: none;
  }

  .label {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .right {
    color: var(--ok);
  }

  .wrong {
    color: var(--danger);
  }

  @media (width < 45em), (height < 36em) {
    p {
      flex: 1 1 0;
      padding-inline: 0.5rem;
      font-size: var(--t-14);
    }

    .crowded {
      flex: none;
      min-width: 0;
      padding-inline: 0.25rem;
    }

    .crowded .label {
      display: none;
    }
  }
</style>
