<!-- Code with muted comments. Long lines wrap, so that a phone needs no sideways scrolling. -->
<script lang="ts">
  let { code }: { code: string } = $props();
</script>

<div class="mono" translate="no">
  {#each code.split("\n") as line, index (index)}
    {const [source, comment] = $derived(line.split(/((?:^| )(?:#|\/\/) .*)/))}
    <p>{source}<span class="muted">{comment}</span></p>
  {/each}
</div>

<style>
  div {
    padding: 0.625rem 0.875rem;
    font-size: max(0.75rem, 0.8125em);
    line-height: 1.5;
  }

  p {
    min-height: 1.5em;
    padding-inline-start: 2ch;
    text-indent: -2ch;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
