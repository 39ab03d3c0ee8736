<!-- Ways to a run that is worth watching, or that somebody has kept. They are on the card of the first minute, and for good
     in the dialog of a new run. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../Icon.svelte";
  import { type PreparedName, PREPARED } from "./prepared";

  let { onshow, onopen, onbuild }: {
    onshow: (what: PreparedName) => void;
    onopen: () => void;
    /** Where an ensemble of one's own is not at hand already. */
    onbuild?: () => void;
  } = $props();
</script>

<div class="room">
  <div class="doors">
    {#if onbuild}<a class="button primary" data-door="lesson" href="#/learn">{t("first.door.lesson")}</a>{/if}
    {#each Object.keys(PREPARED) as PreparedName[] as what (what)}
      <button type="button" class="button" data-door={what} onclick={() => onshow(what)}>
        <Icon name="play" size={16} />{t(`first.door.${what}`)}
      </button>
    {/each}
    {#if onbuild}
      <button type="button" class="button" data-door="build" onclick={onbuild}><Icon name="plus" size={16} />{t("first.door.build")}</button>
    {/if}
    <button type="button" class="button" data-door="open" onclick={onopen}><Icon name="list" size={16} />{t("first.door.open")}</button>
  </div>
</div>

<style>
  .room {
    container-type: inline-size;
  }

  .doors {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }

  .doors .button {
    justify-content: start;
    text-decoration: none;
  }

  /* Where two do not fit beside each other they are a list. */
  @container (width < 20em) {
    .doors {
      display: grid;
    }
  }

  /* Without the signs they fit into one row of a dialog, and into two of a phone. */
  @container (20em <= width < 36em) {
    .doors {
      gap: 8px;
    }

    .doors :global(svg) {
      display: none;
    }

    .doors .button {
      padding-inline: 9px;
    }
  }
</style>
