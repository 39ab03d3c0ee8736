<!-- The invariant that broke last, in one line: an embed has no room for its witnesses. -->
<script module lang="ts">
  import { isKey, loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("broken");
</script>

<script lang="ts">
  import type { ViolationFrame } from "../core/types";

  let { broken }: { broken: readonly ViolationFrame[] } = $props();

  const invariant = $derived(broken.at(-1)?.invariant ?? "");
  const key = $derived(`broken.${invariant}`);
</script>

<p role="alert"><b>{t("embed.broken", { invariant })}</b> {isKey(key) ? t(key) : ""}</p>

<style>
  p { flex: none; padding: 1px 16px 4px; background: var(--danger); color: var(--surface); font-size: var(--t-14); line-height: 1.3; }

  @media (width < 45em) {
    p { padding: 0 8px 2px; font-size: var(--t-12); }
  }
</style>
