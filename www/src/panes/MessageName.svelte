<!-- "PROPOSAL e5·2", "NOTIFICATION for S3": what a message is called. -->
<script lang="ts">
  import type { MessageFrame } from "../core/types";
  import { isKey, t } from "../i18n/t.svelte";
  import { serverName, zxidText } from "./words";

  let { flight }: { flight: MessageFrame } = $props();
  const zxid = $derived(zxidText(flight.zxid));
  const { ballot } = $derived(flight);
  /** The protocol's own name, if it has one. */
  const kind = $derived.by(() => {
    const key = `kind.${flight.kind}`;
    return isKey(key) ? t(key) : flight.kind;
  });
</script>

{ballot !== null ? t("pane.message.vote", { kind, server: serverName(ballot) })
  : zxid !== null ? t("pane.message.title", { kind, zxid }) : kind}
