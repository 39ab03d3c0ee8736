<!-- The number of a cause, which is the same in the list of causes and on the timeline. -->
<script lang="ts">
  /** `isGrave` marks the cause of a broken guarantee. */
  let { number, isGrave = false }: { number: number; isGrave?: boolean | undefined } = $props();
</script>

<i class={{ grave: isGrave }} data-cause-number>{number}</i>

<style>
  i {
    display: inline-grid;
    flex: none;
    place-content: center;
    min-width: 1.5em;
    height: 1.5em;
    border: 1px solid transparent;
    border-radius: 0.75em;
    background: var(--text);
    color: var(--surface);
    font-style: normal;
    font-weight: 700;
    line-height: 1;
  }

  .grave {
    background: var(--danger);
  }
</style>
