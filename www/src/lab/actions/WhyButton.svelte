<!-- Opens the causes of the harms, the explanation of a waiting host, or the clients' fates. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { sidOf } from "../../engine/model/hosts";
  import { harmsOf } from "../../engine/model/picture/picture";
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
  const harmCount = $derived(lab.stepPicture && !lab.replay ? harmsOf(lab.stepPicture).length : 0);
  /** The harms that the caption does not state. */
  const more = $derived(harmCount - Number(hasCauses));
  const isAboutClients = $derived(harmCount === 0 && !selected && subject === undefined);
  const isOffered = $derived.by(() => {
    if (hasCauses) return openTab !== "now";
    if (selected) return openTab !== "now" && openTab !== "details";
    if (subject !== undefined) return true;
    // The aftermath is of interest once the caption has settled.
    const { hasNews, beat, situation } = lab.stepPicture ?? {};
    const hasAftermath = more > 0 || Boolean(situation?.client_fates);
    return hasAftermath && !hasNews && !beat && !lab.futureHidden && openTab !== "now";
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
  {const hasMore = $derived(hasCauses && more > 0)}
  <button
    class="button"
    title={hasMore ? t("why.harms.count", { count: more }) : undefined}
    onclick={open}
  >
    {t(isAboutClients ? "why.clients.short" : "why.title")}
    {#if hasMore}<span class="muted" aria-hidden="true">+{more}</span>{/if}
  </button>
{/if}
