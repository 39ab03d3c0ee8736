<!-- Two branches beside each other, from where they part. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { t } from "../i18n/t.svelte";
  import type { LabApi, Lane } from "../model/api";
  import { alongside, onlyIn } from "../model/compare";
  import type { Selection } from "../model/picture";
  import type { BranchRecord } from "../model/record";
  import type { Arrow } from "../model/span";
  import { laneName } from "../shell/lane-name";
  import { type Pair, pairOf } from "./places";
  import Sides from "./Sides.svelte";

  let { lab, row, scale, onzoom, onselect, onchoose }: {
    lab: LabApi;
    row: number;
    scale: number;
    onzoom: (by: 1 | -1) => void;
    onselect: (selection: Selection) => void;
    onchoose: (arrow: Arrow) => void;
  } = $props();

  let pair = $state.raw<Pair>([0, 1]);
  $effect.pre(() => { pair = pairOf(lab.lanes, untrack(() => pair)); });
  /** The records of both, as soon as they are there. */
  let both = $state.raw<{ pair: Pair; records: [BranchRecord, BranchRecord]; fork: number } | null>(null);
  $effect(() => {
    const wanted = pair;
    void lab.deeds;
    untrack(() => void read(wanted));
  });
  const read = async (wanted: Pair): Promise<void> => {
    const isFirst = wanted[0] === lab.cursor.branch;
    const beside = await lab.beside(wanted[isFirst ? 1 : 0]);
    const mine = lab.course?.record;
    if (!beside || !mine || wanted !== pair) return;
    both = { pair: wanted, records: isFirst ? [mine, beside.record] : [beside.record, mine], fork: beside.fork };
  };

  const axis = $derived.by(() => {
    if (!both || !lab.course) return null;
    const { records, fork } = both;
    const courseOf = (record: BranchRecord) => ({ record, story: record.story(lab.showHeartbeats) });
    return alongside([courseOf(records[0]), courseOf(records[1])], fork);
  });

  const servers = $derived(lab.picture?.servers ?? []);
  const parts = $derived.by(() => {
    if (!both || !axis) return [];
    const { records, fork, pair } = both;
    return ([0, 1] as const).flatMap((index) => {
      const lane = lab.lanes.find(({ id }) => id === pair[index]);
      if (!lane) return [];
      const record = records[index];
      const times = axis.times[index];
      const only = onlyIn(record, records[1 - index] ?? record, fork, lab.showHeartbeats);
      const first = only && only.position <= lane.seen ? only : null;
      return [{ lane, name: laneName(lane, servers), here: lane.current, course: { record, times }, seen: times.at(lane.seen), first }];
    });
  });

  /** To a step of one of them. */
  const goTo = async ({ id, seen }: Lane, position: number): Promise<void> => {
    lab.pause();
    await lab.switchBranch(id);
    lab.seekPosition(Math.min(position, seen));
  };
  const pick = async (lane: Lane, arrow: Arrow | null, position: number): Promise<void> => {
    if (!arrow || !lane.current) await goTo(lane, arrow?.sent ?? position);
    if (arrow) onchoose(arrow);
  };
  const replace = (old: number, id: number): void => {
    const kept = pair[0] === old ? pair[1] : pair[0];
    pair = kept < id ? [kept, id] : [id, kept];
  };
</script>

{#key pair}
  <Sides {lab} sides={parts} fork={axis?.fork ?? null} {row} {scale} {onzoom} {onselect} onpick={({ lane }, arrow, position) => void pick(lane, arrow, position)}>
    {#snippet head({ lane, name })}
      {#if lane.current || lab.lanes.length < 3}
        <h2>{name}</h2>
      {:else}
        <select class="button" aria-label={t("diagram.compare.with")} onchange={(event) => replace(lane.id, Number(event.currentTarget.value))}>
          {#each lab.lanes.filter(({ current }) => !current) as one (one.id)}
            <option value={one.id} selected={one.id === lane.id}>{laneName(one, servers)}</option>
          {/each}
        </select>
      {/if}
      {#if lane.current}
        {#await import("../shell/Rename.svelte") then { default: Rename }}<Rename {lab} />{/await}
      {/if}
    {/snippet}
  </Sides>
{/key}

<style>
  select { max-width: 100%; min-height: 28px; padding-inline: 8px; box-shadow: none; text-overflow: ellipsis; }
</style>
