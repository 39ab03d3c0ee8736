<!-- A leader's progress towards a quorum of acknowledgements. -->
<script lang="ts">
  import type { QuorumProgress } from "../../../engine/types";
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import { countedIn } from "../../../stage/pieces/slot";
  import { serverName } from "../names";
  import Section from "../Section.svelte";
  import Slots from "./Slots.svelte";

  let { progress }: { progress: QuorumProgress } = $props();

  const subject = $derived(countedIn(progress));
  const title = $derived(
    t(`inspector.quorum.${subject}`, {
      zxid: progress.zxid ? formatZxid(progress.zxid) : "",
      epoch: String(progress.epoch ?? ""),
      server: serverName(progress.candidate ?? 0),
    }),
  );
  const missing = $derived(
    (["expected", "down", "cut"] as const).flatMap((state) => {
      const names = progress.slots
        .filter((slot) => slot.state === state)
        .map(({ sid }) => serverName(sid));
      return names.length > 0
        ? t("inspector.quorum.missing", { names, state: t(`inspector.slot.${state}`) })
        : [];
    }),
  );
</script>

<Section
  id="quorum"
  {title}
  summary={t("inspector.quorum.count", { have: progress.have, need: progress.need })}
>
  <Slots slots={progress.slots} family={subject === "acks" ? "broadcast" : "sync"} />
  {#if missing.length > 0}<p class="inspector-note">{missing.join(" · ")}</p>{/if}
</Section>
