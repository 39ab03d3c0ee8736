<!-- A zxid in hex and as `epoch:counter`. -->
<script lang="ts">
  import type { Zxid } from "../../core/types";
  import { formatZxidHex } from "../../i18n/format";
  import ZxidChip from "../../pieces/ZxidChip.svelte";

  let { zxid }: { zxid: Zxid } = $props();
</script>

<span data-about="zxid {zxid.epoch} {zxid.counter}">
  <span class="inspector-code">{formatZxidHex(zxid)}</span>
  <ZxidChip {zxid} />
</span>

<style>
  [data-about] {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: 0 0.375rem;
  }
</style>
