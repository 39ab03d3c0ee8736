<!-- Opens the causes of the ending, or the explanation of a host that is waiting. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { sidOf } from "../../engine/model/hosts";
  import { selectedWait, stuckHost } from "../../engine/model/picture/why-waiting";
  import type { Tab } from "../../ui/views";

  type Props = {
    lab: LabWith<"select">;
    /** The inspector's tab, if the inspector is in view. */
    openTab: Tab | null;
    onopen: () => void;
  };
  let { lab, openTab, onopen }: Props = $props();

  const selected = $derived(selectedWait(lab.stepPicture, lab.selection));
  /** A recording cannot be run again. */
  const hasCauses = $derived(Boolean(lab.stepPicture?.ending) && !lab.replay);
  const subject = $derived(hasCauses ? undefined : stuckHost(lab.stepPicture));
  const isOffered = $derived.by(() => {
    if (hasCauses) return openTab !== "now";
    if (selected) return openTab !== "now" && openTab !== "details";
    return subject !== undefined;
  });

  function open(): void {
    if (!selected && subject) {
      const sid = sidOf(subject);
      lab.select(sid === null ? { kind: "client", host: subject } : { kind: "server", sid });
    }
    onopen();
  }
</script>

{#if isOffered}
  <button class="button" onclick={open}>
    {t("why.title")}
  </button>
{/if}
