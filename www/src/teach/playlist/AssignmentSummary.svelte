<!-- What an assignment contains, how long it takes, and what it is worth. -->
<script lang="ts">
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import { itemTitle } from "./items";
  import { roundPoints, weightOf } from "./mark-answer";
  import { minutesOf } from "./estimate-duration";
  import type { Playlist } from "./playlist-format";
  import { VariantSolver } from "./variant-solver";

  let { playlist, scenarios }: { playlist: Playlist; scenarios: readonly Article[] } = $props();

  const { items } = $derived(playlist);

  let weights = $state.raw<number[]>();

  // Only the simulator knows whether a lesson's steps or a run have anything to mark.
  $effect(() => {
    const all = items;
    const client = spareCore();
    const others = all.filter(({ is }) => is !== "problem");
    new VariantSolver(client).variantsOf({ use: "assignment", title: "", items: others }, "").then(
      (variants) => {
        weights = all.map((item) => {
          const variant = variants[others.indexOf(item)];
          const counts = item.is === "problem" || variant?.isOpen || variant?.questions.length;
          return counts ? weightOf(item, variant) : 0;
        });
      },
      () => (weights = undefined),
    );
    return () => client.close();
  });
</script>

<details class="playlist-contents" open={items.length <= 8}>
  <summary>
    {t("playlist.count", { count: items.length })} ·
    {t("assignment.length", { count: minutesOf(playlist) })}
    {#if weights}
      · {t("assignment.weight", { count: roundPoints(weights.reduce((a, b) => a + b, 0)) })}
    {/if}
  </summary>
  <ol>
    {#each items as item, index (index)}
      {const count = $derived(weights?.[index])}
      <li>
        <bdi>{itemTitle(item, scenarios)}</bdi>
        {#if count}<span class="muted">{t("assignment.weight", { count })}</span>{/if}
      </li>
    {/each}
  </ol>
</details>
