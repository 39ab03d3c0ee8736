<!-- The stage and its dock for an exported image. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import { truncatedAt } from "../inspector/details/truncated";
  import type { LabView } from "../../engine/model/api";
  import type { Picture } from "../../engine/model/picture/picture";
  import DockedStage from "../../stage/ensemble/DockedStage.svelte";
  import type { Look } from "../../stage/ensemble/export-appearance";
  import { hiddenAt } from "../../stage/ensemble/detail-levels";
  import Stage from "../../stage/ensemble/Stage.svelte";

  type Props = { lab: LabView; picture: Picture; focus: ReadonlySet<Host>; look: Look };
  let { lab, picture, focus, look }: Props = $props();
</script>

<DockedStage
  {picture}
  selection={null}
  hidden={hiddenAt(look.level, lab.futureHidden)}
  viewpoint={look.viewpoint}
  docked={!lab.futureHidden}
>
  {#snippet children(shown)}
    <Stage
      {...shown}
      {focus}
      path={lab.shownPath}
      truncated={truncatedAt(lab, lab.position)}
      bugs={lab.bugs}
      onselect={() => false}
      reduced
    />
  {/snippet}
</DockedStage>
