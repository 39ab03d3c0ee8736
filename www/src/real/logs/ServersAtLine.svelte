<!-- The ensemble at the selected line, and the comparison of votes that the line causes. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { comparisonPanel } from "../../stage/ensemble/panels/draw";
  import Piece from "../../stage/pieces/Piece.svelte";
  import ReplayButton from "./ReplayButton.svelte";
  import { sceneOf, statusOf } from "./scene";
  import type { Moment } from "./types";
  import { sentence } from "./wording";

  let { moment }: { moment: Moment } = $props();

  const { row, servers, comparison, replay } = $derived(moment);
  const description = $derived(
    servers.map((server) => `S${server.id}: ${statusOf(server).join(", ")}`).join("; "),
  );
</script>

<section class="reader-card reader-servers-at-line" aria-label={t("reader.servers")}>
  <Piece piece={sceneOf(moment)} label={description} />
  <div>
    {#if comparison}
      {const { sid, winner, field } = $derived(comparison)}
      <Piece
        piece={comparisonPanel({ ...comparison, age_us: undefined }, { width: 300, height: 200 })}
        label={t("stage.compare.summary", {
          server: `S${sid}`,
          leader: `S${winner.leader}`,
          field,
        })}
      />
      <p class="muted">{t("reader.recomputed")}</p>
    {:else if row.caption}
      <h2>{sentence(row.caption)}</h2>
    {/if}
    {#if replay}
      {#key replay.script}<ReplayButton {replay} />{/key}
    {:else}
      <p class="muted">{t("reader.replay.none")}</p>
    {/if}
  </div>
</section>
