<!-- The present branch beside a run to which the same is done at the same times: with another elector, or with or without a bug. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("runs");
</script>

<script lang="ts">
  import { untrack } from "svelte";
  import { bugsFor } from "../bugs/catalogue";
  import type { LabApi } from "../model/api";
  import { alongside, onlyIn } from "../model/compare";
  import type { Selection } from "../model/picture";
  import { parseSchedule, type Schedule, varied, type Variant } from "../model/schedule";
  import type { Arrow } from "../model/span";
  import { timeText } from "../panes/words";
  import { DEFAULT, type Election, ELECTIONS } from "../shell/presets";
  import { OtherRun } from "./other-run.svelte";
  import Sides, { type Side } from "./Sides.svelte";

  let { lab, row, scale, onzoom, onselect, onchoose }: {
    lab: LabApi;
    row: number;
    scale: number;
    onzoom: (by: 1 | -1) => void;
    onselect: (selection: Selection) => void;
    onchoose: (arrow: Arrow) => void;
  } = $props();

  /** So much is drawn after the first difference, in story milliseconds, to see what comes of it. */
  const AFTER_MS = 1_200;

  const electorOf = (given: readonly string[]): Election => ELECTIONS.find((one) => given.includes(`election-alg ${one}`)) ?? DEFAULT.election;
  const bugsOf = (given: readonly string[]): string[] => given.flatMap((line) => /^bug (.+)/.exec(line)?.[1] ?? []);

  let schedule = $state.raw<Schedule | null>(null);
  const branch = $derived(lab.cursor.branch);
  // A deed changes what comes after it, and the other run may be past that: it begins anew.
  $effect(() => {
    void [lab.deeds, branch];
    let isWanted = true;
    schedule = null;
    void untrack(async () => {
      const file = await lab.exportAs("schedule");
      if (isWanted) schedule = file && parseSchedule(file.text);
    });
    return () => { isWanted = false; };
  });

  const given = $derived(schedule?.given ?? []);
  const isPaxos = $derived(given.some((line) => line.startsWith("paxos ")));
  const variants = $derived<{ value: Variant; words: string }[]>([
    ...(lab.bugs.length > 0 ? [{ value: "correct" as const, words: t("twin.correct") }] : []),
    ...ELECTIONS.filter((one) => !isPaxos && one !== electorOf(given))
      .map((one) => ({ value: `election-alg ${one}` as const, words: t(`ensemble.election.${one}`) })),
    ...bugsFor(isPaxos).filter((bug) => !lab.bugs.includes(bug))
      .map((bug) => ({ value: `bug ${bug}` as const, words: t("twin.bug", { bug, what: t(`bug.${bug}`) }) })),
  ]);
  let wanted = $state("");
  const variant = $derived((variants.find(({ value }) => value === wanted) ?? variants[0])?.value ?? "correct");
  const isElector = $derived(variant.startsWith("election-alg "));

  let other = $state.raw<OtherRun | null>(null);
  $effect(() => {
    const run = schedule && new OtherRun(schedule, variant);
    other = run;
    return () => run?.close();
  });
  $effect(() => { if (lab.course) other?.follow(lab.course.record); });

  const both = $derived.by(() => {
    const [mine, theirs, noise] = [lab.course, other?.known?.record, lab.showHeartbeats];
    if (!mine || !theirs) return null;
    const { times } = alongside([mine, { record: theirs, story: theirs.story(noise) }], 0);
    // Electors count their own vote differently at the start, which says nothing of how they elect.
    let from = 0;
    while (isElector && mine.record.frame(from + 1)?.at_us === 0 && theirs.frame(from + 1)?.at_us === 0) from += 1;
    return [
      { course: { record: mine.record, times: times[0] }, first: onlyIn(mine.record, theirs, from, noise) },
      { course: { record: theirs, times: times[1] }, first: onlyIn(theirs, mine.record, from, noise) },
    ] as const;
  });
  const last = $derived(lab.lanes.find(({ current }) => current)?.seen ?? 0);
  const seen = $derived(both?.[0].course.times.at(last) ?? 0);
  const firsts = $derived((both ?? []).map(({ course, first }) => (first ? course.times.at(first.position) : Infinity)));
  const fork = $derived(Math.min(...firsts) <= seen ? Math.min(...firsts) : null);

  const sides = $derived((both ?? []).map(({ course, first }, index) => {
    const start = index === 0 ? given : varied(given, variant);
    const bugs = bugsOf(start);
    const protocol = bugs.length > 0 ? t("twin.broken", { bugs }) : t("twin.correct");
    // Once they differ, one wants to know what each does instead, though that may come later.
    const shown = fork === null ? null : first;
    const until = Math.max(seen, shown ? course.times.at(shown.position) : 0);
    const broken = course.record.broken(course.times.place(until).position).map(({ invariant }) => invariant);
    const name = isElector ? t(`ensemble.election.${electorOf(start)}`) : protocol;
    const elected = course.record.marks(course.times.place(until).position).findLast(({ mark }) => mark === "elected");
    const elected_us = elected && course.record.frame(elected.position)?.at_us;
    return {
      name, here: index === 0, course, seen: Math.max(until, fork === null ? 0 : fork + AFTER_MS), first: shown,
      broken: [...new Set(broken)], isWrong: bugs.length > 0, elected_us,
    };
  }));
  const missed = $derived((other?.known?.missed ?? []).filter((at_us) => at_us <= (lab.frameAt(last)?.at_us ?? 0)));

  /** On the other side it is the same moment of this one. */
  const pick = ({ here, course }: Side, arrow: Arrow | null, position: number): void => {
    if (here && arrow) return onchoose(arrow);
    lab.pause();
    lab.seekPosition(here ? position : both?.[0].course.times.place(course.times.at(arrow?.sent ?? position)).position ?? 0);
  };
  const enter = (): void => {
    if (!both) return;
    const [mine, theirs] = both;
    const back: Variant = isElector ? `election-alg ${electorOf(given)}` : variant === "correct" ? `bug ${lab.bugs[0]}` : "correct";
    // The two change places.
    other?.enter(lab, theirs.course.times.place(mine.course.times.at(lab.cursor.position)).position, () => { wanted = back; });
  };
</script>

<div class="choice">
  <label for="twin">{t("twin.with")}</label>
  <select id="twin" class="button" value={variant} onchange={(event) => { wanted = event.currentTarget.value; }}>
    {#each variants as { value, words } (value)}<option {value}>{words}</option>{/each}
  </select>
  <button class="button" data-enter aria-disabled={!both} onclick={enter}>{t("twin.enter")}</button>
</div>
{#if other?.refused}
  <p class="instead" role="alert">{t("twin.refused", { message: other.refused })}</p>
{:else if both}
  <Sides {lab} {sides} {fork} {row} {scale} {onzoom} {onselect} onpick={pick}>
    {#snippet head({ name, broken, isWrong, elected_us })}
      <h2 class:wrong={isWrong}>{name}</h2>
      {#if broken.length > 0}<span class="chip wrong">{t("twin.breaks", { invariants: broken })}</span>
      {:else if !isElector}<span class="chip">{t("twin.holds")}</span>
      {:else}<span class="chip">{elected_us === undefined ? t("twin.looking") : t("twin.elected", { time: timeText(elected_us) })}</span>{/if}
    {/snippet}
  </Sides>
  {#if missed.length > 0}<p class="missed muted">{t("twin.missed", { count: missed.length, time: timeText(missed[0] ?? 0) })}</p>{/if}
{:else}
  <p class="instead muted" role="status">{t("twin.working")}</p>
{/if}

<style>
  .choice { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px; padding: 4px 6px 4px 10px; border-bottom: 1px solid var(--hair); font-size: var(--t-14); }
  .button { min-height: 28px; box-shadow: none; }
  select { flex: 1 1 9rem; width: 0; max-width: 26rem; padding-inline: 8px; text-overflow: ellipsis; }
  [data-enter] { margin-inline-start: auto; }
  .chip { padding-block: 0; }
  .wrong { border-color: var(--danger); color: var(--danger); }
  .instead { display: grid; place-content: center; min-height: 14rem; padding: 10px; font-size: var(--t-14); }
  .missed { padding: 3px 10px; border-top: 1px solid var(--hair); font-size: var(--t-12); }

  @media (pointer: coarse) {
    .button { min-height: 44px; }
  }
</style>
