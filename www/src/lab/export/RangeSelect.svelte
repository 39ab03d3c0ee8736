<!-- Chooses the part of the run that an image of the diagram shows. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import { type DiagramRange, diagramRanges } from "./diagram-ranges";

  type Props = {
    lab: LabView;
    /** The diagram, if it is on screen. */
    onScreen: Element | undefined;
    /** Undefined for the default. */
    range: DiagramRange | undefined;
  };
  let { lab, onScreen, range = $bindable() }: Props = $props();

  const { options, preferred } = $derived(diagramRanges(lab, onScreen));
</script>

<label class="field">
  {t("diagram.range")}
  <select bind:value={() => range ?? preferred, (to) => (range = to)}>
    {#each options as { value, label } (value)}<option {value}>{label}</option>{/each}
  </select>
</label>
