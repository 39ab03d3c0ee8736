<!-- The statements of the violated invariants. -->
<script lang="ts">
  import type { ViolationFrame } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { describeInvariant } from "../../lab/inspector/checks/invariants";

  let { violations }: { violations: readonly ViolationFrame[] } = $props();

  const ids = $derived(violations.map(({ invariant }) => invariant));
</script>

<details>
  <summary>{t("challenge.violated", { count: ids.length })}</summary>
  {#each ids as id (id)}
    <p><b class="text-danger">{id}</b> {describeInvariant(id)}</p>
  {/each}
</details>

<style>
  details {
    font-size: var(--t-14);
    line-height: 1.35;
  }

  summary {
    padding-block: calc((var(--control) - 1em * var(--line-height)) / 2);
    cursor: pointer;
  }

  p + p {
    margin-top: 0.375rem;
  }
</style>
