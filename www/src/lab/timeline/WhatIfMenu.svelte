<!-- Opens "Try every moment" or "Try every value", for the last fault up to the cursor. -->
<script lang="ts">
  import type { WhatIf } from "../../engine/model/reruns/what-if.svelte";
  import { t } from "../../i18n/t.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";

  let { whatIf }: { whatIf: WhatIf } = $props();

  const moments: MenuEntry = $derived({
    label: t("whatIf.moments"),
    hint: t("whatIf.moments.hint"),
    icon: "clock",
    onselect: () => whatIf.open({}),
  });
  const values: MenuEntry = $derived({
    label: t("whatIf.values"),
    hint: t("whatIf.values.hint"),
    icon: "settings",
    onselect: () => whatIf.open({ value: "any" }),
  });
</script>

<Menu label={t("whatIf.title")} class="button" align="end" items={[moments, values]}>
  {#snippet trigger()}{t("whatIf.title")}{/snippet}
</Menu>
