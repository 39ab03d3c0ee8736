<!-- The picture of a card. The card's title names it, so assistive technology skips it. -->
<script lang="ts">
  import type { Mark } from "../../stage/pieces/marks";
  import Marks from "../../stage/pieces/Marks.svelte";
  import { COVER } from "./cards";

  let { marks }: { marks: Mark[] } = $props();
</script>

<svg viewBox="0 0 {COVER.width} {COVER.height}" aria-hidden="true"><Marks {marks} /></svg>

<style>
  svg {
    width: 100%;
    background: var(--board);
  }
</style>
