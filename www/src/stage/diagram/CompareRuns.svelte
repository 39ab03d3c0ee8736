<!--
  The current branch and another run at one simulated time: first their outcomes, then their
  messages. The other run is a branch, or a replay of the same actions with other settings.
-->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabWith, Lane } from "../../engine/model/api";
  import { Comparison } from "../../engine/model/reruns/comparison";
  import { outcomeOf, pairZnodes } from "../../engine/model/record/run-outcome";
  import type { Selection } from "../../engine/model/picture/picture";
  import {
    changesElection,
    CORRECT,
    changeOf,
    settingsIn,
    varied,
  } from "../../engine/model/reruns/run-settings";
  import type { Arrow } from "../../engine/model/diagram/diagram-span";
  import type { RunSettings } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { measure, type Size, UNMEASURED } from "../../ui/measure";
  import { type BranchPair, choosePair } from "./branch-pair";
  import type { DiagramMode } from "./mode";
  import { formatTime } from "./names";
  import { OtherRun } from "./other-run.svelte";
  import { outcomeRows } from "./outcome-rows";
  import Outcomes from "./Outcomes.svelte";
  import SideBySide from "./SideBySide.svelte";
  import { reverseOf, settingName, variantId, variantsOf } from "./replay-settings";
  import type { Zoom } from "./zoom.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    mode: DiagramMode;
    room: Size;
    zoom: Zoom;
    branchName: ((branch: Lane) => string) | undefined;
    onselect: (selection: Selection) => void;
    onmessage: (arrow: Arrow) => void;
  };
  let { lab, mode = $bindable(), room, zoom, branchName, onselect, onmessage }: Props = $props();

  /** The playback time that is drawn after a difference, to show its consequences. */
  const AFTER_DIFFERENCE_MS = 1_200;

  const branch = $derived(lab.cursor.branch);
  const current = $derived(lab.lanes.find(({ current }) => current));
  const branches = $derived(branchName ? lab.lanes.filter(({ current }) => !current) : []);
  const nameOf = (lane: Lane | undefined): string => (lane && branchName?.(lane)) ?? "";

  let pair = $state.raw<BranchPair>([0, 1]);
  $effect.pre(() => {
    pair = choosePair(
      lab.lanes,
      untrack(() => pair),
    );
  });
  /** The branch to compare with, or null for a replay. */
  const otherBranch = $derived(
    branches.length > 0 && (mode === "compare" || lab.replay)
      ? (pair.find((id) => id !== branch) ?? null)
      : null,
  );

  let settings = $state.raw<RunSettings | null>(null);
  /** False while `settings` may be those of the previous run. */
  let hasSettings = $state(false);
  // An action changes the future, which the other run may have passed, so that run starts over.
  $effect(() => {
    void [lab.editCount, branch];
    if (lab.replay) return;
    let isCancelled = false;
    hasSettings = false;
    void untrack(async () => {
      const file = await lab.queries.exportAs("schedule");
      if (isCancelled || !file) return;
      settings = settingsIn(file.text);
      hasSettings = true;
    });
    return () => (isCancelled = true);
  });
  const variants = $derived(settings ? variantsOf(settings) : []);
  let picked = $state("");
  const variant = $derived(
    (variants.find(({ value }) => variantId(value) === picked) ?? variants[0])?.value ?? CORRECT,
  );

  let other = $state.raw<OtherRun | null>(null);
  $effect(() => {
    void [lab.editCount, branch];
    const repetition = hasSettings && settings ? { change: changeOf(settings, variant) } : null;
    const rival = otherBranch !== null ? { branch: otherBranch } : repetition;
    const run = rival && untrack(() => new OtherRun(lab, rival));
    other = run;
    return () => run?.close();
  });
  $effect(() => {
    if (lab.recording) other?.follow(lab.recording.record);
  });
  const progress = $derived(other?.progress ?? null);

  const isReplay = $derived(otherBranch === null);
  const names = $derived(
    isReplay
      ? (settings ? [settings, varied(settings, variant)] : []).map((one) =>
          settingName(one, variant),
        )
      : [current, branches.find(({ id }) => id === otherBranch)].map(nameOf),
  );
  const comparison = $derived.by(() => {
    if (!lab.recording || !progress) return null;
    // The algorithms count their own vote differently at startup, which is not worth reporting.
    const options = {
      heartbeats: lab.showHeartbeats,
      ignoresStartup: isReplay && changesElection(variant),
    };
    return new Comparison([lab.recording.record, progress.record], progress.fork, options);
  });
  const instant = $derived(comparison?.instantAt(lab.cursor, progress?.until_us) ?? null);

  // The outcomes change only with a step of either run.
  const ownPosition = $derived(instant?.positions[0] ?? 0);
  const otherPosition = $derived(instant?.positions[1] ?? 0);
  const positions = $derived([ownPosition, otherPosition]);
  const stepTime = $derived(
    Math.max(
      0,
      ...(comparison?.records.map((run, side) => run.frame(positions[side] ?? 0)?.at_us ?? 0) ??
        []),
    ),
  );
  const at_us = $derived(lab.playing ? stepTime : (instant?.at_us ?? lab.picture?.at_us ?? 0));
  const outcomes = $derived(
    comparison?.records.map((run, side) => outcomeOf(run, positions[side] ?? 0, at_us)) ?? [],
  );
  const ownTree = $derived(outcomes[0]?.tree);
  const otherTree = $derived(outcomes[1]?.tree);
  const znodes = $derived(ownTree && otherTree ? pairZnodes(ownTree, otherTree) : []);
  const rows = $derived(
    comparison
      ? outcomeRows(outcomes, znodes, {
          isPaxos: lab.stepPicture?.servers.some(({ paxos }) => paxos) ?? false,
          hasBug: lab.bugs.length > 0 || (isReplay && !changesElection(variant)),
        })
      : [],
  );

  const lastSeen = $derived(current?.seen ?? 0);
  const { differences, seen } = $derived.by(() => {
    if (!comparison) return { differences: [], seen: 0 };
    const { differences, times } = comparison;
    const own = times[0].at(lastSeen);
    const starts = differences.flatMap((first, side) =>
      first ? (times[side]?.at(first.position) ?? []) : [],
    );
    // Once the runs differ, each shows what it does instead, even if that happens later.
    if (Math.min(...starts) > own) return { differences: [null, null], seen: own };
    return { differences, seen: Math.max(own, Math.min(...starts) + AFTER_DIFFERENCE_MS) };
  });
  const end = $derived(comparison?.displayTimeAt(progress?.until_us ?? 0) ?? 0);
  const drawn = $derived(Math.min(end, Math.max(seen, instant?.display_ms ?? 0)));
  const tracks = $derived(
    comparison?.records.map((record, side) => ({
      record,
      times: comparison.times[side === 0 ? 0 : 1],
    })) ?? [],
  );
  const skipped = $derived((progress?.skipped ?? []).filter((time) => time <= at_us));

  function seek(time: number): void {
    if (!comparison) return;
    const { position, fraction } = comparison.placeAt(Math.min(time, drawn));
    lab.player.pause();
    lab.player.seekPosition(position, fraction);
  }

  function goTo(side: number, step: number): void {
    if (!comparison) return;
    const { position, fraction } =
      side === 0 ? { position: step, fraction: 0 } : comparison.placeOfOther(step);
    lab.player.pause();
    lab.player.seekPosition(position, fraction);
  }

  function choose(value: string): void {
    const lane = branches.find(({ id }) => String(id) === value);
    if (lane) pair = [Math.min(branch, lane.id), Math.max(branch, lane.id)];
    else picked = value;
    mode = lane ? "compare" : "twin";
  }

  function switchRuns(): void {
    const reverse = isReplay && settings ? variantId(reverseOf(settings, variant)) : picked;
    other?.openInLab(otherPosition, () => (picked = reverse));
  }

  let summary = $state.raw(UNMEASURED);
</script>

{#snippet choice()}
  <div class="choice flex-row">
    <select
      class="input"
      aria-label={t("diagram.compare.with")}
      bind:value={() => (isReplay ? variantId(variant) : String(otherBranch)), choose}
    >
      {#if branches.length > 0}
        <optgroup label={t("diagram.compare.branches")}>
          {#each branches as lane (lane.id)}
            <option value={String(lane.id)}>{nameOf(lane)}</option>
          {/each}
        </optgroup>
      {/if}
      {#if variants.length > 0}
        <optgroup label={t("diagram.compare.replays")}>
          {#each variants as { value, label } (value)}
            <option value={variantId(value)}>
              {label}
            </option>
          {/each}
        </optgroup>
      {/if}
    </select>
    <button
      class="button quiet strong"
      data-export="skip"
      disabled={!comparison}
      onclick={switchRuns}
    >
      {t("diagram.compare.switch")}
    </button>
  </div>
{/snippet}

<div {@attach measure((size) => (summary = size))}>
  <Outcomes {lab} {at_us} name={names[0] ?? ""} other={choice} {rows} {differences} ongo={goTo} />
  {#if skipped[0] !== undefined}
    <p class="note muted">
      {t("diagram.twin.skipped", { count: skipped.length, time: formatTime(skipped[0]) })}
    </p>
  {/if}
  {#if instant?.isCutShort && lab.replay}
    <p class="note muted">{t("diagram.compare.ends", { time: formatTime(instant.at_us) })}</p>
  {/if}
</div>
{#if other?.error}
  <p class="notice" role="alert">{t("diagram.twin.failed", { message: other.error })}</p>
{:else if comparison && instant}
  <SideBySide
    {lab}
    sides={tracks.map((track, side) => ({
      name: names[side] ?? "",
      track,
      position: positions[side] ?? 0,
      difference: differences[side] ?? null,
    }))}
    now={instant.display_ms}
    seen={drawn}
    folds={comparison.folds(seen)}
    room={{ width: room.width, height: room.height - summary.height - 1 }}
    {zoom}
    {onselect}
    {onmessage}
    onseek={seek}
    ongo={goTo}
  />
{:else}
  <p class="notice muted" role="status">{t("diagram.twin.loading")}</p>
{/if}

<style>
  .choice {
    gap: 0 0.25rem;
  }

  select {
    flex: 1 1 7rem;
    width: 0;
    overflow: hidden;
    font-size: var(--t-13);
    font-weight: 700;
    text-overflow: ellipsis;
  }

  .choice button {
    padding-inline: 0.5rem;
    font-size: var(--t-13);
    white-space: normal;
  }

  .note {
    padding: 0.1875rem 0.875rem;
    border-bottom: 1px solid var(--hair);
    font-size: var(--t-12);
  }

  .notice {
    padding: 2rem 0.875rem;
    text-align: center;
  }
</style>
