<!-- The text of a screen. A zxid is dashed like its tile while its commit is unknown. -->
<script lang="ts">
  import type { Picture } from "../../engine/model/picture/picture";
  import type { Zxid } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import type { RichPart } from "../../i18n/parts";
  import RichText from "../lesson/RichText.svelte";

  let { parts, picture }: { parts: readonly RichPart[]; picture: Picture | null } = $props();

  /** True if a log has the entry, and no server knows that it is committed. */
  function isPending(zxid: Zxid): boolean {
    const name = formatZxid(zxid);
    const entries = picture?.servers.flatMap(({ log }) => log) ?? [];
    const states = entries
      .filter((entry) => formatZxid(entry.zxid) === name)
      .map(({ state }) => state);
    return (
      states.length > 0 && states.every((state) => ["memory", "disk", "acked"].includes(state))
    );
  }
</script>

<RichText text={parts} {isPending} />
