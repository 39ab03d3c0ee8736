<!-- An exceptional state of the selection. `stale` marks a belief that is no longer true. -->
<script lang="ts">
  let { title, text, stale = false }: { title: string; text: string; stale?: boolean } = $props();
</script>

<p class={{ stale }} data-spoiler={stale ? "" : undefined}><b>{title}</b> {text}</p>

<style>
  p {
    padding: 0.4375rem 0.625rem;
    border: 1px solid transparent;
    border-radius: 0.5625rem;
    background: var(--groove);
  }

  b {
    display: block;
  }

  .stale {
    border: 1px dashed var(--danger);
    background: var(--danger-bg);
  }

  .stale b {
    color: var(--danger);
  }
</style>
