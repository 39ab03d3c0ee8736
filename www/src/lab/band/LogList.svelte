<!-- Lists the end of each log for screen readers, beside a picture that draws the logs. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import type { Picture } from "../../engine/model/picture/picture";
  import { t } from "../../i18n/t.svelte";
  import { logsTable } from "../../stage/logs/align-by-zxid";
  import { describeEnd } from "../../stage/logs/labels";

  let { lab, picture }: { lab: LabView; picture: Picture } = $props();

  const table = $derived(logsTable(picture));
</script>

{#if !lab.playing}
  <ul class="visually-hidden" aria-label={t("logs.title")}>
    {#each table.rows as row (row.server.sid)}<li>{describeEnd(row)}</li>{/each}
  </ul>
{/if}
