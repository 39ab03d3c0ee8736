<!-- The time of a step, as a link to that step. -->
<script lang="ts">
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { goTo } from "../navigation";

  let { lab, position }: { lab: LabWith<"player" | "select">; position: number } = $props();
  const time = $derived(formatSeconds(lab.frameAt(position)?.at_us ?? 0));
</script>

<button
  type="button"
  class="inspector-link"
  aria-label={t("inspector.goTo", { time })}
  onclick={() => goTo(lab, position)}
>
  {time}
</button>
