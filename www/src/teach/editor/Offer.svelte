<!-- An entry of the picker that has no picture. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";

  type Props = {
    title: string;
    about: string;
    hasBug?: boolean;
    /** How often the playlist has the item. */
    count: number;
    onclick: () => void;
  };
  let { title, about, hasBug = false, count, onclick }: Props = $props();
</script>

<button class="button quiet strong" {onclick}>
  <Icon name={hasBug ? "bug" : "plus"} size={16} />
  <span>
    {title}
    <small class="muted">
      {#if hasBug}<b class="text-danger">{t("playlist.kind.bug")}</b> ·{/if}
      {about}
    </small>
  </span>
  {#if count > 0}<span class="chip">{t("playlist.times", { count })}</span>{/if}
</button>
