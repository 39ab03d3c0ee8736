<!-- The transcript, or every step up to the cursor, grouped by phase. The current step is a marker, because the caption describes it. -->
<script lang="ts" module>
  /** Kept while another tab is shown. */
  let detailed = $state(false);
</script>

<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith, Outage } from "../../../engine/model/api";
  import { called, serverHost } from "../../../engine/model/hosts";
  import { epochLook } from "../../../stage/pieces/epoch-colors";
  import Transcript from "../../transcript/Transcript.svelte";
  import { formatDuration } from "../names";
  import { getPanel, goTo, hasModifier } from "../navigation";
  import { type EventGroup, groupsAt } from "./group-and-fold";
  import PhaseGroup from "./PhaseGroup.svelte";
  import { eventRow } from "./row-text";

  let { lab }: { lab: LabWith<"player" | "select"> } = $props();

  const GROUPS_PER_PAGE = 30;
  /** The number of recent phases that are open by default. */
  const OPEN_GROUPS = 4;
  const LATER_GROUPS = 5;
  const COLORS: Partial<Record<EventGroup["phase"], string>> = {
    election: "m-election",
    sync: "m-sync",
    idle: "line",
    prepare: "m-sync",
    accept: "m-broadcast",
    chosen: "ok",
  };

  const panel = getPanel();
  let list = $state<HTMLElement>();
  let marker = $state<HTMLElement>();
  let pages = $state(1);

  const record = $derived(lab.recording?.record);
  const position = $derived(lab.position);
  const frame = $derived(record?.frame(position));
  const servers = $derived(lab.stepPicture?.servers ?? []);
  const narrated = $derived(record?.lastNarrated(position, lab.showHeartbeats));
  /** The present has no caption, so its last step is listed like the others. */
  const atPresent = $derived(lab.replay?.atPresent === true);
  const current = $derived(atPresent ? position + 1 : (narrated?.position ?? 0));
  const rest = $derived(record && narrated && !atPresent ? eventRow(record, narrated).rest : "");
  const groups = $derived(frame ? groupsAt(lab.phases, frame) : []);
  const shown = $derived(groups.slice(-pages * GROUPS_PER_PAGE));
  /** The next phases of a recording, which have already happened. */
  const later = $derived.by(() => {
    const end = lab.replay && lab.cursor.branch === 0 && record?.frame(record.length - 1);
    return end ? groupsAt(lab.phases, end).slice(groups.length, groups.length + LATER_GROUPS) : [];
  });

  function colorOf({ phase, epoch }: EventGroup): string {
    return `var(--${phase === "broadcast" ? epochLook(epoch ?? 0).fill : (COLORS[phase] ?? "danger")})`;
  }

  function titleOf({ phase, epoch }: EventGroup): string {
    const name = t(`timeline.phase.${phase}`);
    return epoch ? t("timeline.phase.withEpoch", { name, epoch: String(epoch) }) : name;
  }

  function summaryOf({ phase, leader, first, last, duration_us }: EventGroup): string {
    const isStall = ({ stall, from, to }: Outage): boolean =>
      stall &&
      from.position >= first &&
      to.position === last + 1 &&
      to.position <= (frame?.position ?? 0);
    if (lab.outages.some(isStall)) {
      return t("timeline.outage.stall.short", { duration: formatDuration(duration_us) });
    }
    if (phase !== "broadcast" || leader === null) return formatDuration(duration_us);
    return t("inspector.events.leads", { server: called(serverHost(leader), servers) });
  }

  /** The clicked row turns into the marker, so the marker takes the focus. */
  function seek(target: number): void {
    marker?.focus({ preventScroll: true });
    follow();
    if (lab.replay && lab.playing) lab.player.playFrom(target);
    else goTo(lab, target);
  }

  /** Of the rows, only the marker is a tab stop. The arrow keys reach the others. */
  function onkeydown(event: KeyboardEvent): void {
    const step = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10 }[event.key];
    if (!step || !list || hasModifier(event)) return;
    event.preventDefault();
    event.stopPropagation();
    const rows = [...list.querySelectorAll("button")];
    const index = rows.findIndex((row) => row === event.target) + step;
    rows[Math.max(0, Math.min(rows.length - 1, index))]?.focus();
  }

  /** Whether the panel keeps the marker in view. Scrolling up turns this off. */
  let following = $state(true);
  /** The step at which the user last clicked in the list. Unfolding a phase does not scroll. */
  let clickedAt: number | null = null;

  function follow(): void {
    following = true;
    clickedAt = null;
  }

  function toggleDetail(): void {
    detailed = !detailed;
    follow();
  }

  $effect(() => {
    const scroller = panel();
    if (!scroller || !list) return;
    let lastTop = scroller.scrollTop;
    let lastHeight = scroller.scrollHeight;
    const onscroll = (): void => {
      const { scrollTop, scrollHeight, clientHeight } = scroller;
      if (scrollHeight - scrollTop - clientHeight < 24) following = true;
      // The browser also scrolls up when rows disappear, but then the height changes too.
      else if (scrollTop < lastTop && scrollHeight === lastHeight) following = false;
      lastTop = scrollTop;
    };
    // Observers run after layout, so scrolling here does not force an extra one.
    const observer = new ResizeObserver((entries) => {
      const resized = entries.some(({ target }) => target === scroller);
      if (clickedAt !== current) clickedAt = null;
      if (following && (resized || clickedAt === null)) scroller.scrollTop = scroller.scrollHeight;
      lastTop = scroller.scrollTop;
      lastHeight = scroller.scrollHeight;
    });
    observer.observe(list);
    observer.observe(scroller);
    scroller.addEventListener("scroll", onscroll, { passive: true });
    return () => {
      observer.disconnect();
      scroller.removeEventListener("scroll", onscroll);
    };
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from its buttons) -->
<div
  class="events"
  role="group"
  aria-label={t("inspector.events.list")}
  style:overflow-anchor={following ? "none" : "auto"}
  {onkeydown}
  onclickcapture={() => (clickedAt = current)}
  bind:this={list}
>
  {#if record && narrated && !detailed && !lab.showHeartbeats}
    <Transcript {lab} onreplay={(line) => lab.player.replayLine(line)} />
    <button type="button" class="inspector-link" onclick={toggleDetail}>
      {t("inspector.events.detailed")}
    </button>
  {:else if record && narrated}
    {#if groups.length > shown.length}
      <button type="button" class="inspector-link" tabindex="-1" onclick={() => (pages += 1)}>
        {t("inspector.events.earlierPhases", { count: groups.length - shown.length })}
      </button>
    {/if}
    {#each shown as group, index (group.first)}
      <section style:--color={colorOf(group)}>
        <PhaseGroup
          {record}
          first={group.first}
          last={Math.min(group.last, current - 1)}
          heartbeats={lab.showHeartbeats}
          title={titleOf(group)}
          summary={summaryOf(group)}
          openByDefault={index >= shown.length - OPEN_GROUPS}
          onseek={seek}
        />
      </section>
    {/each}
    {const lastGroup = $derived(shown.at(-1))}
    <div class="current" style:--color={lastGroup && colorOf(lastGroup)}>
      <div class="line">
        <button
          type="button"
          aria-current="step"
          bind:this={marker}
          onclick={() => atPresent || seek(current)}
        >
          {t(atPresent ? "inspector.events.latest" : "inspector.events.current")}
        </button>
        {#if !lab.showHeartbeats}
          <button type="button" class="inspector-link" onclick={toggleDetail}>
            {t("inspector.events.brief")}
          </button>
        {/if}
      </div>
      {#if rest}<p class="inspector-note">{rest}</p>{/if}
    </div>
    {#each later as group (group.first)}
      <section class="later" style:--color={colorOf(group)}>
        <button
          class="plain-button muted"
          type="button"
          tabindex="-1"
          onclick={() => seek(group.first)}
        >
          <b>{titleOf(group)}</b>
          {summaryOf(group)}
        </button>
      </section>
    {/each}
  {:else}
    <p class="muted">{t("inspector.events.none")}</p>
  {/if}
</div>

<style>
  section,
  .current {
    padding-inline-start: 0.75rem;
    border-inline-start: 0.25rem solid var(--color, var(--line));
  }

  section + section {
    margin-top: 1rem;
  }

  .later {
    margin-top: 0.75rem;
  }

  .later button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem;
    width: 100%;
    min-height: 1.5rem;
    font-size: var(--t-14);
  }

  .later button:hover {
    color: var(--text);
  }

  .line {
    display: flex;
    gap: 0.5rem;
    font-size: var(--t-12);
  }

  [aria-current] {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 0.5rem;

    min-height: 1.625rem;
    padding: 0;
    border: 0;
    background: none;
    font-size: var(--t-12);
    font-weight: 700;
    white-space: nowrap;
  }

  [aria-current]::after {
    content: "";
    flex: 1;
    border-top: 0.125rem solid var(--text);
  }

  .current p {
    padding-inline-start: 3rem;
  }

  @media (pointer: coarse) {
    .later button,
    [aria-current] {
      min-height: var(--control);
    }
  }
</style>
