<!-- The drill for a seed, in a simulator of its own. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import type { DrillName } from "../outline/drills";
  import { type Drill, generateDrill, TEMPLATES } from "../drills/generate-drill";
  import styles from "../drills/drills.css?url";
  import DrillView from "../drills/DrillView.svelte";
  import { recordSeed } from "../lesson/problem-seeds";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { t } from "../../i18n/t.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import Styled from "../../ui/Styled.svelte";
  import type { Asking } from "./props";

  type Props = Asking & { name: DrillName; seed: number; given?: readonly string[] | undefined };
  let { name, seed, given, onchoose, onresult, onward }: Props = $props();

  const client = spareCore();
  onDestroy(() => client.close());

  let view = $state<DrillView>();
  let queue: Promise<unknown> = Promise.resolve();
  let hasFailed = false;
  let loading = $state.raw<Promise<Drill>>();

  const loaded = $derived(`${name}/${seed}`);
  $effect(() => {
    const [wanted, number] = loaded.split("/") as [DrillName, string];
    const drill = queue.then(() => generateDrill(client, wanted, Number(number)));
    hasFailed = false;
    queue = drill.catch(() => (hasFailed = true));
    loading = drill;
    recordSeed(TEMPLATES[wanted], Number(number));
  });

  export const next = (): boolean => view?.next() ?? !hasFailed;
  export const back = (): boolean => view?.back() ?? !hasFailed;
</script>

<Styled href={styles}>
  {#await loading}
    <p class="muted" role="status">{t("drill.loading")}</p>
  {:then drill}
    {#if drill}
      {#key drill}
        <DrillView
          bind:this={view}
          {drill}
          {given}
          {onward}
          onanswer={onchoose}
          onfinish={onresult}
        />
      {/key}
    {/if}
  {:catch}
    <LoadError />
  {/await}
</Styled>
