<!-- Two branches of the run, from the point at which they diverge. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabApi, Lane } from "../model/api";
  import { alongside, onlyIn } from "../model/compare";
  import type { Selection } from "../model/picture";
  import type { BranchRecord } from "../model/record";
  import type { Arrow } from "../model/span";
  import type { Size } from "../ui/measure";
  import { type BranchPair, choosePair } from "./layout";
  import SideBySide from "./SideBySide.svelte";
  import type { Zoom } from "./zoom.svelte";

  type Props = {
    lab: LabApi;
    room: Size;
    zoom: Zoom;
    branchName: (branch: Lane) => string;
    onselect: (selection: Selection) => void;
    onmessage: (arrow: Arrow) => void;
  };
  let { lab, room, zoom, branchName, onselect, onmessage }: Props = $props();

  type Loaded = { pair: BranchPair; records: [BranchRecord, BranchRecord]; fork: number };

  let pair = $state.raw<BranchPair>([0, 1]);
  let loaded = $state.raw<Loaded | null>(null);
  $effect.pre(() => {
    pair = choosePair(
      lab.lanes,
      untrack(() => pair),
    );
  });
  $effect(() => {
    const wanted = pair;
    void lab.editCount;
    untrack(() => void load(wanted));
  });

  async function load(wanted: BranchPair): Promise<void> {
    const isOnOlder = wanted[0] === lab.cursor.branch;
    const other = await lab.loadBranch(wanted[isOnOlder ? 1 : 0]);
    const own = lab.recording?.record;
    if (!other || !own || wanted !== pair) return;
    const records: Loaded["records"] = isOnOlder ? [own, other.record] : [other.record, own];
    loaded = { pair: wanted, records, fork: other.fork };
  }

  const axis = $derived.by(() => {
    if (!loaded || !lab.recording) return null;
    const [older, newer] = loaded.records;
    const withTiming = (record: BranchRecord) => ({
      record,
      story: record.story(lab.showHeartbeats),
    });
    return alongside([withTiming(older), withTiming(newer)], loaded.fork);
  });

  const sides = $derived.by(() => {
    if (!loaded || !axis) return [];
    const { records, fork, pair: ids } = loaded;
    return ([0, 1] as const).flatMap((index) => {
      const branch = lab.lanes.find(({ id }) => id === ids[index]);
      if (!branch) return [];
      const track = { record: records[index], times: axis.times[index] };
      const first = onlyIn(track.record, records[index === 0 ? 1 : 0], fork, lab.showHeartbeats);
      return {
        branch,
        name: branchName(branch),
        isCurrent: branch.current,
        track,
        seen: track.times.at(branch.seen),
        difference: first && first.position <= branch.seen ? first : null,
      };
    });
  });

  async function pick(branch: Lane, arrow: Arrow | null, position: number): Promise<void> {
    if (!arrow || !branch.current) {
      lab.pause();
      await lab.switchBranch(branch.id);
      lab.seekPosition(Math.min(arrow?.sent ?? position, branch.seen));
    }
    if (arrow) onmessage(arrow);
  }

  function replace(oldId: number, newId: number): void {
    const kept = pair[0] === oldId ? pair[1] : pair[0];
    pair = kept < newId ? [kept, newId] : [newId, kept];
  }
</script>

{#key pair}
  <SideBySide
    {lab}
    {sides}
    fork={axis?.fork ?? null}
    {room}
    {zoom}
    {onselect}
    onpick={({ branch }, arrow, position) => void pick(branch, arrow, position)}
  >
    {#snippet title({ branch, name })}
      {#if branch.current || lab.lanes.length < 3}
        <b>{name}</b>
      {:else}
        <select
          class="input"
          aria-label={t("diagram.compare.with")}
          onchange={(event) => replace(branch.id, Number(event.currentTarget.value))}
        >
          {#each lab.lanes.filter(({ current }) => !current) as other (other.id)}
            <option value={other.id} selected={other.id === branch.id}>{branchName(other)}</option>
          {/each}
        </select>
      {/if}
    {/snippet}
  </SideBySide>
{/key}
