<!-- Explains why a data tree can contain a transaction that the log does not show as applied. -->
<script lang="ts">
  import type { ServerFrame } from "../../core/types";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { serverName } from "../names";
  import { uncommittedInTree } from "./logs";

  let { servers }: { servers: readonly ServerFrame[] } = $props();

  const list = $derived(
    servers.flatMap((server) => {
      const entry = uncommittedInTree(server);
      return entry
        ? t("inspector.log.entryOn", {
            zxid: formatZxid(entry.zxid),
            server: serverName(server.sid),
          })
        : [];
    }),
  );
</script>

{#if list.length > 0}<p class="inspector-note">{t("inspector.log.uncommitted", { list })}</p>{/if}
