<!-- Goes to a break and copies the link to it. Where the browser does not allow that, the link stands here to be copied. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { linkTo } from "../shell/share";
  import { goTo } from "./go";

  let { lab, position }: { lab: LabApi; position: number } = $props();
  let copied = $state(false);
  let byHand = $state("");

  async function copy(): Promise<void> {
    goTo(lab, position);
    const file = await lab.exportAs("zlab");
    if (!file) return;
    try {
      await navigator.clipboard.writeText(linkTo(file.text));
      copied = true;
    } catch {
      byHand = linkTo(file.text);
    }
  }
</script>

<button type="button" class="button" aria-live="polite" onclick={copy} onblur={() => { copied = false; }}>
  {t(copied ? "checks.copied" : "checks.copy")}
</button>
{#if byHand}
  <input class="input" readonly value={byHand} aria-label={t("checks.link")} {@attach (field) => field.select()} />
{/if}
