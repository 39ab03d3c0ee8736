<!-- One seat per server, with a mark for each set that it is in, and the sizes of the sets as a sum. -->
<script lang="ts">
  import { covers, type Figure } from "./figure-layout";

  let { figure }: { figure: Figure } = $props();

  const [first, second] = $derived(figure.bands);
  const seats = $derived(figure.members.length);
  const sum = $derived(first.count + second.count);
  const sign = $derived(sum > seats ? ">" : sum === seats ? "=" : "<");
</script>

<div class="seats">
  <div class="row">
    {#each figure.members as { key }, index (key)}
      {const [isFirst, isSecond] = $derived([covers(first, index), covers(second, index)])}
      <span class={{ both: isFirst && isSecond }}>
        <i class={{ first: isFirst }}></i><i class={{ second: isSecond }}></i>
      </span>
    {/each}
  </div>
  <b class={{ "text-danger": sign !== ">" }}>{first.count} + {second.count} {sign} {seats}</b>
</div>

<style>
  .seats,
  .row {
    display: flex;
    align-items: center;
    gap: 0.1em;
  }

  .seats {
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.25em 0.6em;
    font-size: clamp(0.9375rem, 2.8cqi, 1.3125rem);
  }

  span {
    display: grid;
    gap: 0.1em;
    padding: 0.14em;
    border-radius: 0.3em;
    background: var(--groove);
  }

  .both {
    background: var(--overlap);
  }

  i {
    width: 0.95em;
    height: 0.62em;
    border-radius: 0.18em;
    forced-color-adjust: none;
  }

  .first {
    background: var(--m-broadcast);
  }

  .second {
    background: var(--m-election);
  }

  b {
    font-weight: 800;
    white-space: nowrap;
  }
</style>
