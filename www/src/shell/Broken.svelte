<!-- Which promises this run has broken. The witnesses are in the words of the core, for who looks for the cause. -->
<script module lang="ts">
  import { loadBundles } from "../i18n/t.svelte";

  await loadBundles("broken");
</script>

<script lang="ts">
  import type { ViolationFrame } from "../core/types";
  import { isKey, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import type { Show } from "./tabs";

  let { broken }: { broken: readonly ViolationFrame[]; lab?: LabApi; onshow?: Show } = $props();

  const sentence = (id: string): string => {
    const key = `broken.${id}`;
    return isKey(key) ? t(key) : "";
  };
</script>

<div class="broken" role="alert">
  <b>{t("broken.title")}</b>
  <ul>
    {#each broken as { invariant, message } (invariant)}
      <li>
        <details>
          <summary><span class="id" lang="en">{invariant}</span> {sentence(invariant)}</summary>
          <p lang="en">{message}</p>
        </details>
      </li>
    {/each}
  </ul>
</div>

<style>
  .broken {
    max-height: 10rem;
    padding: 6px 14px 8px;
    border-top: 2px solid var(--danger);
    background: var(--surface);
    font-size: var(--t-14);
    overflow-y: auto;
  }

  b {
    color: var(--danger);
  }

  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }

  summary {
    min-height: 24px;
    cursor: pointer;
  }

  .id {
    font-weight: 700;
  }

  p {
    padding-inline-start: 1.1rem;
    color: var(--muted);
  }
</style>
