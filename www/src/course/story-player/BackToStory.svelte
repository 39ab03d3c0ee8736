<!-- The bar above the run of a story while the user looks closer. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { ScreenPlayer } from "./screen-player.svelte";

  let { player, onclick }: { player: ScreenPlayer; onclick: () => void } = $props();

  const title = $derived(player.current?.text[currentLanguage()].title);
</script>

<div class="bar">
  <button class="button" {onclick}><Icon name="back" size={16} />{t("story.continue")}</button>
  <p class="ellipsis muted">{player.hasDiverged ? t("story.diverged") : title}</p>
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.75rem;
    font-size: var(--t-14);
  }

  button {
    flex: none;
  }
</style>
