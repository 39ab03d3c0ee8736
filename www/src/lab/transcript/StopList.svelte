<!-- Chooses the stops of a run that are presented. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Stop } from "./stops";

  /** `dropped` has the positions of the others. */
  type Props = { stops: readonly Stop[]; dropped: readonly number[] };
  let { stops, dropped = $bindable() }: Props = $props();

  const positions = $derived(stops.map(({ position }) => position));
  const count = $derived(positions.filter((position) => !dropped.includes(position)).length);

  function keep(position: number, isKept: boolean): void {
    dropped = positions.filter((one) => (one === position ? !isKept : dropped.includes(one)));
  }
</script>

<label class="checkbox">
  <input
    type="checkbox"
    indeterminate={count > 0 && count < stops.length}
    bind:checked={() => count === stops.length, (isAll) => (dropped = isAll ? [] : positions)}
  />
  <b>{t("stops.count", { count, total: stops.length })}</b>
</label>
<ol class="plain-list" data-stops>
  {#each stops as { position, title } (position)}
    <li>
      <label class="checkbox">
        <input
          type="checkbox"
          bind:checked={() => !dropped.includes(position), (isKept) => keep(position, isKept)}
        />
        <span>{title}</span>
      </label>
    </li>
  {/each}
</ol>

<style>
  ol {
    max-height: 40vh;
    padding-inline-start: 1rem;
    overflow-y: auto;
    font-size: var(--t-14);
    line-height: 1.3;
  }

  li {
    padding-block: 0.125rem;
  }

  input {
    flex: none;
  }

  span {
    overflow-wrap: anywhere;
  }
</style>
