<!-- Shows the teacher which answers of an assignment a student can still look up. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Item, Playlist } from "./playlist-format";

  let { playlist }: { playlist: Playlist } = $props();

  const has = (...kinds: Item["is"][]): boolean =>
    playlist.items.some(({ is }) => kinds.includes(is));
</script>

<div class="playlist-lookup">
  <b>{t("assignment.lookup")}</b>
  <ul>
    {#if !playlist.withheld && has("problem", "lesson", "run")}
      <li>{t("assignment.lookup.results")}</li>
    {:else if has("problem", "run")}
      <li>{t("assignment.lookup.lab")}</li>
    {/if}
    {#if has("lesson")}<li>{t("assignment.lookup.lessons")}</li>{/if}
    {#if has("question")}<li>{t("assignment.lookup.model")}</li>{/if}
    <li>{t("assignment.lookup.help")}</li>
  </ul>
</div>
