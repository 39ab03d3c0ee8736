<!-- The listings that a step names with `@rule`, with the lines that ran last. -->
<script lang="ts">
  import type { LabApi } from "../model/api";
  import { isListingName } from "../rules/listings";
  import Rule from "../rules/Rule.svelte";

  let { lab, names }: { lab: LabApi; names: readonly string[] } = $props();
</script>

<div><Rule {lab} names={names.filter(isListingName)} brief /></div>

<style>
  div {
    flex: none;
    padding: 0.5rem 0.75rem;
    border: 1px solid var(--hair);
    border-radius: var(--r-m);
    background: var(--surface);
    font-size: var(--t-13);
  }
</style>
