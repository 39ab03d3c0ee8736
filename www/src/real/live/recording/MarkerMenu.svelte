<!-- Lists the faults, session expirations and marks of a recording, and goes to the chosen one. -->
<script lang="ts">
  import type { Marker } from "../../../engine/types";
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import type { MenuItem } from "../../../ui/menu";
  import Menu from "../../../ui/Menu.svelte";
  import { goToStep } from "./open-file.svelte";
  import type { RecordedLab } from "./recorded-lab";
  import { isFault } from "./long-recording-window";
  import { markerText } from "./wording";

  let { lab }: { lab: RecordedLab } = $props();

  /** Only a file can go back to steps before its window. */
  const markers = $derived(
    lab.backend.markers.filter(({ step }) => lab.backend.isFile || step >= lab.backend.firstStep),
  );

  function itemOf(marker: Marker): MenuItem {
    const { kind, step, host, session } = marker;
    const time = formatSeconds(marker.at_us);
    return {
      label: markerText(marker),
      icon: isFault(marker) ? "warning" : kind === "mark" ? "flag" : "clock",
      hint: session ? t("recording.markers.session", { time, session }) : time,
      onselect: () => void goToStep(lab, step, host),
    };
  }
</script>

{#if markers.length > 0}
  <Menu label={t("recording.markers")} class="button" align="end" items={markers.map(itemOf)}>
    {#snippet trigger()}<Icon name="flag" size={16} />{t("recording.markers")}{/snippet}
  </Menu>
{/if}
