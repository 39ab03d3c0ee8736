<!-- A button in the header. On a phone, it shows only its icon. -->
<script lang="ts">
  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";
  import { viewport } from "../../ui/breakpoints.svelte";

  let { icon, label, onclick }: { icon: IconName; label: string; onclick: () => void } = $props();
</script>

<button class={["button quiet", { icon: viewport.phone }]} {onclick}>
  <Icon name={icon} /><span class={{ "visually-hidden": viewport.phone }}>{label}</span>
</button>
