<!-- The speed of the stories' clips. The browser remembers it. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import type { MenuItem } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import { chooseSpeed, STORY_SPEEDS } from "./story-speed";

  let { lab }: { lab: LabWith<"player"> } = $props();

  const textOf = (speed: number): string => t("story.speed.value", { speed });

  const items = $derived(
    STORY_SPEEDS.map((speed): MenuItem => ({
      label: textOf(speed),
      checked: speed === lab.speed,
      onselect: () => chooseSpeed(lab, speed),
    })),
  );
</script>

<Menu label={t("story.speed", { speed: textOf(lab.speed) })} class="button quiet icon" {items}>
  {#snippet trigger()}{textOf(lab.speed)}{/snippet}
</Menu>
