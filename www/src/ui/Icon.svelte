<script lang="ts">
  import { ICONS, type IconName } from "./icons";

  type Props = {
    name: IconName;
    /** In sixteenths of a rem. */
    size?: number;
  };
  let { name, size = 18 }: Props = $props();

  const strokeWidth = $derived(name === "more" ? 3 : size < 16 ? 2.3 : 1.8);
</script>

<svg
  style:width="{size / 16}rem"
  style:height="{size / 16}rem"
  viewBox="0 0 20 20"
  fill={name === "play" ? "currentColor" : "none"}
  stroke="currentColor"
  stroke-width={strokeWidth}
  stroke-linecap="round"
  stroke-linejoin="round"
  aria-hidden="true"
>
  <path d={ICONS[name]} />
</svg>

<style>
  svg {
    flex: none;
  }
</style>
