<!-- The band of a low phone: the last entry of each log, and the buttons for the evidence and its rule. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import type { Picture } from "../../engine/model/picture/picture";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { measure, UNMEASURED } from "../../ui/measure";
  import { drawLogEnds } from "./log-ends";
  import LogList from "./LogList.svelte";
  import LogMarks from "./LogMarks.svelte";

  type Props = {
    lab: LabView;
    picture: Picture;
    onentry: () => void;
    onevidence: () => void;
    onrule: () => void;
  };
  let { lab, picture, onentry, onevidence, onrule }: Props = $props();

  let size = $state.raw(UNMEASURED);

  const logs = $derived(drawLogEnds(picture, size));

  const buttons = $derived([
    lab.hasTranscript
      ? ({ name: t("band.show.lines"), icon: "list", onclick: onevidence } as const)
      : ({ name: t("band.show.step"), icon: "check", onclick: onevidence } as const),
    { name: t("band.rule.show"), icon: "book", onclick: onrule },
  ] as const);
</script>

<section aria-label={t("band.label")} data-band>
  <!-- The keyboard reaches the same through the tab of the Logs view. -->
  <div
    role="presentation"
    data-pane="logs"
    onclick={onentry}
    {@attach measure((measured) => (size = measured))}
  >
    {#if size.width > 0}
      <svg viewBox="0 0 {size.width} {size.height}" aria-hidden="true">
        <LogMarks {lab} {picture} {logs} />
      </svg>
    {/if}
    <LogList {lab} {picture} />
  </div>
  {#each buttons as { name, icon, onclick } (icon)}
    <button class="button quiet icon" aria-label={name} title={name} {onclick}>
      <Icon name={icon} size={16} />
    </button>
  {/each}
</section>

<style>
  section {
    display: flex;
    align-items: center;
    height: 100%;
    padding-left: 0.25rem;
    font-variant-numeric: normal;
    text-rendering: geometricPrecision;
    contain: strict;
  }

  div {
    flex: 1;
    min-width: 0;
    height: 100%;
  }

  svg {
    display: block;
    width: 100%;
    height: 100%;
  }
</style>
