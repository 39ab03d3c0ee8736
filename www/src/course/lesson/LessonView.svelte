<!-- The current step of a lesson: its text, its picture, and the buttons. It fills a flex column. -->
<script lang="ts">
  import { type Snippet, tick, untrack } from "svelte";

  import ConsoleButton from "../../lab/actions/ConsoleButton.svelte";
  import ConsoleDock from "../../lab/console/ConsoleDock.svelte";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../engine/model/api";
  import Lazy from "../../ui/Lazy.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import { isTab, type Show, STAGE_VIEWS, type StageView } from "../../ui/views";
  import { markAncestor } from "../../ui/mark-ancestor";
  import { columnsOf } from "./column-width";
  import { type Part, showsTimers } from "./directives";
  import type { Lesson } from "./lesson.svelte";
  import LessonButtons from "./LessonButtons.svelte";
  import PlayNotice from "./PlayNotice.svelte";
  import { getPresentation } from "./lecture-context";
  import { hasRules, rememberRules, rulesOf, staleUntil, wantsRules } from "./step-rules";
  import { setProse } from "./prose";
  import { shownPassage } from "./shown-passage";
  import StepAside from "./StepAside.svelte";
  import { describeExpiry, evidenceOf } from "./step-evidence";
  import { END } from "./steps";
  import StepStage from "./StepStage.svelte";
  import StepText from "./StepText.svelte";
  import { alteredRule } from "./altered-rule";
  import { partsOfQuestion } from "./introduced-parts";
  import { replyOf, sectionOf } from "./parse-text";

  type Props = {
    lab: LabApi;
    lesson: Lesson;
    /** An embed has its own timeline, and may choose the view. */
    embed?: { view: StageView | null };
    /** What the lesson ends on, which gets its folded notes, and the link to what follows it. */
    ending?: Snippet<[notes: Snippet]>;
    onward?: Snippet;
    /** True outside the course: nothing leads to other steps or problems. */
    standalone?: boolean;
  };
  let { lab, lesson, embed, ending, onward, standalone = false }: Props = $props();

  setProse(() => lesson.prose);

  const presentation = getPresentation();
  /** On a projector, the lecture has the controls, and projected.css changes the layout. */
  const projection = $derived(presentation?.isProjected ? presentation : undefined);

  const { step, shown: setting, mode, player, explanation, fill } = $derived(lesson);
  const section = $derived(
    sectionOf(lesson.content.texts[currentLanguage()], step.name) ?? lesson.section,
  );
  const passage = $derived(shownPassage(lesson, section));
  const isPlaying = $derived(player.busy || player.isReviewing);
  const isAsking = $derived(mode === "question" && !isPlaying);
  const parts = $derived.by((): ReadonlySet<Part> => {
    if (isAsking) return partsOfQuestion(setting.parts);
    // The status counts the quorum, so it is also hidden while the run plays up to a question.
    const hidesStatus = isPlaying && lesson.timers !== "all";
    return new Set([...setting.parts].filter((part) => !(hidesStatus && part === "status")));
  });

  /** The view that the user has switched to in this step. */
  let chosenView = $derived.by((): StageView | null => {
    void step;
    return null;
  });
  const view = $derived.by(() => {
    const own = setting.view === "quorum" && isPlaying ? "servers" : setting.view;
    return own === "none" ? null : (chosenView ?? embed?.view ?? own);
  });
  const { figure } = $derived(setting);
  const { sweep } = $derived(lesson.passage);
  const hasPicture = $derived(view !== null || figure !== null);
  const panel = $derived(isAsking || embed || !hasPicture ? null : setting.panel);
  const hasServers = $derived(view === "servers" && figure === null);
  const columns = $derived(columnsOf(lesson.content));
  const ownColumn = $derived(
    columns.get(lesson.showsVariant ? lesson.section : (setting.passage ?? lesson.passage)),
  );
  const isSteady = $derived(ownColumn !== undefined);
  let showsRules = $derived.by(() => {
    if (projection) return projection.showsRules && figure === null && mode !== "task";
    return lesson.revealed === "rule" || wantsRules();
  });
  const offeredRules = $derived(
    hasPicture && mode !== "question" && !lesson.content.isShort ? rulesOf(lab, lesson) : [],
  );
  const rules = $derived(showsRules ? offeredRules : []);
  const keepsRules = $derived(isSteady && showsRules && hasRules(lab) && !lesson.content.isShort);
  const column = $derived(keepsRules ? "wide" : ownColumn);
  // A timer that the lesson has not introduced only explains a wait during playback.
  const timers = $derived(isPlaying || showsTimers(parts) ? lesson.timers : "none");
  const isViolated = $derived(
    hasPicture && parts.has("violations") && (lab.stepPicture?.broken.length ?? 0) > 0,
  );
  const hasDetails = $derived(
    lesson.passage.znode !== null ||
      passage.blocks.length > 0 ||
      panel !== null ||
      isViolated ||
      mode === "task" ||
      step.name === END,
  );
  const allowed = $derived(
    mode === "task" && lesson.attempt?.isOver === false ? lesson.attempt.actions : [],
  );
  const hasConsole = $derived(parts.has("console") && mode === "task" && !lesson.attempt?.isOver);
  // The labels describe the picture at rest.
  const isAtRest = $derived(
    !lesson.seeking &&
      !isPlaying &&
      (mode === "task" ? !lesson.attempt?.hasBegun : mode !== "playing" && mode !== "diverged"),
  );
  const seenAs = $derived(isAtRest && hasServers ? lesson.passage.viewpoint : null);
  /** True if the user has switched from that host's view to the whole picture. */
  let showsAll = $derived.by(() => {
    void lesson.passage;
    return false;
  });
  const viewpoint = $derived(showsAll ? null : seenAs);

  /** A variant restores the rule, and a practice problem has a run of its own. */
  const altered = $derived(
    lesson.showsVariant || lesson.practice
      ? undefined
      : alteredRule(lesson.content, step.run, currentLanguage()),
  );

  const record = $derived(lab.recording?.record);
  const evidence = $derived(
    hasServers && isAtRest && !viewpoint && record
      ? evidenceOf(lesson, record, lab.position)
      : null,
  );
  // The column stays between the listings of a clip, so that the picture stays in place.
  const needsColumn = $derived(hasDetails || rules.length > 0 || (isPlaying && keepsRules));
  /** A snippet alone takes only the width of its code. */
  const hasAside = $derived(needsColumn || lesson.passage.code !== null);

  /** The last caption stays, unless the view, the evidence or a task's feedback says the same. */
  const keepsCaption = $derived.by(() => {
    if (isAsking || seenAs || figure !== null) return false;
    if (view !== "servers" && view !== "data") return false;
    return mode === "task" ? !lesson.attempt?.outcome : evidence === null;
  });
  const hasTimeline = $derived(!embed && !lesson.withholds && parts.has("timeline"));
  const idleNotice = $derived.by(() => {
    const isStalled = lesson.seeking || (mode === "playing" && !player.busy);
    if (isStalled && lab.status === "loading" && lab.picture) {
      return t("load.core", { kb: Math.round(lab.loadedBytes / 1024) });
    }
    if (mode === "task" && !seenAs)
      return lesson.attempt?.busy || lesson.attempt?.hasBegun ? "" : t("lesson.paused");
    const { stepPicture } = lab;
    if (stepPicture && evidence?.expiries.length)
      return evidence.expiries.map((expiry) => describeExpiry(expiry, stepPicture)).join(" ");
    const isAtNewStart = lesson.hasNewRun && !seenAs && !evidence && mode !== "playing";
    return isAtNewStart ? t("lesson.newRun") : "";
  });

  const show: Show = (target) => {
    if (!isTab(target)) chosenView = target;
  };

  let root = $state.raw<HTMLElement>();
  let actionSlot = $state.raw<HTMLElement>();
  let middle: HTMLElement;

  $effect(() => {
    void [lab.position, lab.editCount, lesson.seeking, lesson.attempt?.outcome];
    untrack(() => lesson.sync());
  });

  $effect(() => {
    void [step, explanation, lesson.showsMistake];
    middle.scrollTop = 0;
  });

  // Opening a lesson removes the link that had the focus.
  $effect(() => {
    if (document.hasFocus() && document.activeElement === document.body)
      root?.focus({ preventScroll: true });
  });

  // Keeps the focus in the lesson when the focused button disappears.
  $effect.pre(() => {
    void [
      step,
      mode,
      explanation,
      lesson.showsMistake,
      lesson.isRepeated,
      lesson.attempt?.hasBegun,
    ];
    const hasFocus = (): boolean => untrack(() => root?.contains(document.activeElement) === true);
    if (!hasFocus()) return;
    void tick().then(() => {
      const next = "[data-continue], [data-skip], [data-resume], [data-onward], [data-answers]";
      // The answers get the focus as a group, so that a repeated Enter does not choose one.
      if (!hasFocus())
        (root?.querySelector<HTMLElement>(next) ?? root)?.focus({ preventScroll: true });
    });
  });
</script>

<section
  class={[
    "lesson board-frame",
    {
      swept: sweep,
      violated: isViolated,
      failed: lesson.attempt?.outcome?.is === "fail",
      projected: projection,
      banded: projection && hasPicture && !hasDetails && lesson.passage.code === null,
      brief:
        projection?.showsText === false && hasPicture && mode !== "question" && mode !== "task",
      "text-only": !hasPicture && !hasAside && !sweep,
    },
  ]}
  aria-label={lesson.content.texts[currentLanguage()].title}
  tabindex="-1"
  bind:this={root}
  data-part={step.name}
  data-mode={mode}
  data-steady={isSteady || undefined}
  data-shared={hasAside || undefined}
  data-seeking={lesson.seeking || undefined}
  {@attach projection && markAncestor("main", "lesson")}
>
  <div class="top"><StepText {lesson} {section} {passage} /></div>
  <div
    class={[
      "middle",
      {
        alone: !hasPicture,
        wide: ending && step.name === END,
        shared: hasAside,
        steady: isSteady,
        annotated: passage.blocks.some(({ is }) => is !== "note"),
        ruled: rules.length > 0,
      },
    ]}
    data-theme={viewpoint ? "dark" : undefined}
    bind:this={middle}
  >
    {#if sweep && !lesson.seeking}
      <LazyComponent
        load={() => import("./StepSweep.svelte")}
        {lab}
        {lesson}
        topic={sweep}
        leadsToLab={!standalone && !embed}
      />
    {:else if hasPicture}
      <div class="board">
        {#if lab.bugs.length > 0 || altered}
          <LazyComponent
            load={() => import("../../lab/bugs/BugBar.svelte")}
            bugs={lab.bugs}
            {altered}
            compact
            brief
          />
        {/if}
        {#if parts.has("views")}
          <div class={["views", { new: setting.introduced.has("views") }]}>
            <Tabs
              label={t("view.label")}
              variant="segment"
              tabs={STAGE_VIEWS.map((name) => ({ id: name, label: t(`view.${name}`) }))}
              selected={view}
              onselect={show}
            />
          </div>
        {/if}
        <StepStage
          {lab}
          {lesson}
          {isAtRest}
          decision={evidence?.decision ?? null}
          view={view ?? "servers"}
          {parts}
          labels={isAtRest ? passage.labels.map(fill) : []}
          violations={isViolated ? lab.stepPicture?.broken : undefined}
          {viewpoint}
          hidesSpoilers={isAsking}
          hidesTimers={timers === "none"}
          {allowed}
          {actionSlot}
        />
        {#if seenAs && isAsking}
          <p class="viewpoint">{t("viewpoint.of", { host: seenAs })}</p>
        {:else if seenAs}
          <div class="viewpoint">
            <Tabs
              label={t("viewpoint.label")}
              variant="segment"
              tabs={[
                { id: "own", label: t("viewpoint.of", { host: seenAs }) },
                { id: "all", label: t("viewpoint.all") },
              ]}
              selected={showsAll ? "all" : "own"}
              onselect={(id) => (showsAll = id === "all")}
            />
          </div>
        {/if}
        <PlayNotice
          {lab}
          {player}
          captioned={mode === "diverged"}
          lasting={keepsCaption}
          idle={idleNotice}
          bind:actionSlot
        />
        {#if hasConsole}
          <div class={["console", { new: setting.introduced.has("console") }]}>
            <ConsoleButton />
          </div>
        {/if}
        {#if hasConsole || allowed?.length !== 0}<ConsoleDock {lab} plays={false} />{/if}
      </div>
    {/if}
    {#if hasAside}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be focusable) -->
      <div
        class={["aside safe-center", { snug: !needsColumn, narrow: column === "narrow" }]}
        tabindex={isAsking && passage.blocks.length === 0 && !lesson.passage.code ? -1 : 0}
        role="group"
        aria-label={t("lesson.details")}
      >
        {#if isViolated}
          <LazyComponent load={() => import("./Violation.svelte")} {lab} />
        {/if}
        <StepAside {lab} {lesson} {section} {passage} {ending} briefTask={!projection} />
        {#if rules.length > 0 && !lesson.seeking}
          <LazyComponent
            load={() => import("./StepRule.svelte")}
            {lab}
            names={rules}
            since={staleUntil(lab, lesson)}
            note={replyOf(section, "rule")?.body}
            foldable={viewport.phone || projection !== undefined}
            follows={mode !== "task"}
            isUnfolded={lesson.revealed === "rule"}
          />
        {/if}
        {#if panel && !lesson.seeking}
          {#key panel}
            <LazyComponent load={() => import("./SidePanel.svelte")} {lab} {panel} onshow={show} />
          {/key}
        {/if}
      </div>
    {/if}
  </div>
  <div class="bottom" hidden={projection && mode !== "question" && !lesson.variant}>
    <LessonButtons
      {lab}
      {lesson}
      answers={section.items.map(fill)}
      label={fill(passage.button)}
      {hasPicture}
      {onward}
      {standalone}
      helpsWithTask={!projection}
    >
      {#if offeredRules.length > 0}
        <button
          class="button quiet"
          aria-expanded={showsRules}
          onclick={() => rememberRules((showsRules = !showsRules))}
        >
          {t(showsRules ? "lesson.hideRule" : "lesson.showRule")}
        </button>
      {/if}
    </LessonButtons>
  </div>
  {#if hasTimeline && hasPicture}
    <div class={["timeline", { new: setting.introduced.has("timeline") }]}>
      <Lazy load={() => import("../../lab/timeline")}>
        {#snippet children({ Timeline })}<Timeline {lab} compact />{/snippet}
      </Lazy>
    </div>
  {/if}
</section>

<style>
  .lesson {
    display: grid;
    grid-template: "top" auto "middle" minmax(0, 1fr) "bottom" auto "timeline" auto / minmax(0, 1fr);
    min-width: 0;
    outline: none;
  }

  .violated {
    border-color: var(--danger);
  }

  /* The height fits most texts, so that the picture stays in place from step to step. */
  .top {
    display: grid;
    grid-area: top;
    align-content: center;
    min-height: clamp(9.75rem, 20.6vh, 11.625rem);
    padding: 0.75rem 1.5rem;
    border-bottom: 1px solid var(--hair);
    background: var(--surface);
  }

  .swept .top,
  [data-part="end"] .top {
    min-height: 0;
  }

  .swept .middle {
    padding: 0.25rem 0.25rem 0;
  }

  .text-only .top {
    z-index: 1;
    grid-area: top / top / middle / middle;
    align-content: center;
  }

  .middle {
    display: flex;
    grid-area: middle;
    min-height: 0;
  }

  .board {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }

  .views {
    align-self: start;
    margin: 0.5rem 0.75rem 0;
    border-radius: var(--r-m);
  }

  /* It stands in the caption's row, which is empty while the run rests. */
  .viewpoint {
    position: absolute;
    z-index: 1;
    bottom: 0;
    align-self: center;
  }

  p.viewpoint {
    font-weight: 650;
    line-height: 2.5rem;
  }

  .console {
    align-self: start;
    margin: 0.25rem 0.75rem;
    border-radius: var(--r-m);
  }

  .aside {
    --gap: 0.75rem;
    display: flex;
    flex: none;
    flex-direction: column;
    gap: var(--gap);
    width: clamp(18rem, 31%, 29rem);
    padding: 0.5rem 1.25rem 0.25rem 0.5rem;
    outline-offset: -0.1875rem;
    overflow-y: auto;
  }

  /* The task's buttons stay in place while the listing below them changes. */
  [data-mode="task"] .ruled .aside::before {
    content: none;
  }

  .narrow {
    width: clamp(18rem, 23%, 20rem);
  }

  .snug {
    width: auto;
    max-width: clamp(18rem, 31%, 29rem);
  }

  /* The width depends on the code, so the column appears only when that has loaded. */
  .snug:not(:global([data-has-snippet])) {
    visibility: hidden;
  }

  /* The shadow at the bottom edge appears only while there is more to scroll to. */
  .middle,
  .aside {
    background:
      linear-gradient(transparent, var(--board) 40%) bottom / 100% 1.5rem no-repeat local,
      linear-gradient(transparent, var(--shadow2)) bottom / 100% 0.75rem no-repeat;
  }

  .middle[data-theme] {
    background-color: var(--board);
    color: var(--text);
  }

  .alone .aside {
    flex: 1;
    max-width: none;
    padding: 1rem max(1rem, 50% - 26rem);
    font-size: 1.125rem;
  }

  @media (width >= 45em) and (height >= 36em) {
    .wide .aside {
      padding: 0.75rem max(1rem, 50% - 31rem) 0.25rem;
    }
  }

  .bottom {
    grid-area: bottom;
  }

  .timeline {
    grid-area: timeline;
    min-height: 3rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
  }

  .new {
    outline: 0.25rem solid var(--ring);
    outline-offset: -0.125rem;
  }

  @media (width < 45em) {
    .lesson {
      border-radius: var(--r-l);
    }

    .top {
      align-content: start;
      min-height: 8.5rem;
      padding: 0.625rem 0.875rem;
    }

    .middle {
      /* The height that must stay in view below the picture. */
      --rule: 0rem;
      --stage-min: 13rem;
      flex-direction: column;
      overflow-y: auto;
    }

    .ruled {
      --rule: 5.75rem;
    }

    .shared {
      --stage-min: 15.5rem;
    }

    .board {
      flex: 1 0 auto;
    }

    .steady .board {
      flex: none;
      --stage-min: 0rem;
      height: clamp(min(18.5rem, 100%), 100% - var(--rule), max(23rem, 100dvh - 26rem));
    }

    /* The answers need the room of the caption. */
    [data-mode="question"] .board > :global(.notice:not(.worded)) {
      height: 1.25rem;
    }

    p.viewpoint {
      line-height: 1.25rem;
    }

    .steady.annotated .board {
      height: max(18.5rem, 100dvh - 34rem);
    }

    [data-mode="task"] .top {
      min-height: 0;
    }

    [data-mode="task"] .steady .board {
      height: max(19rem, 100dvh - 28rem);
    }

    .aside,
    .alone .aside {
      flex: none;
      width: auto;
      max-width: none;
      padding: 0.25rem 0.625rem 0.5rem;
      font-size: 0.9375rem;
      overflow: visible;
    }

    .alone .aside {
      padding-top: 0.75rem;
    }

    /* A task's feedback is about the picture, so it scrolls without it. */
    [data-mode="task"] .aside {
      flex: 0 1 auto;
      min-height: 5rem;
      overflow-y: auto;
    }

    /* The reason for a failure needs the room of the instruction. */
    .failed .top :global(.body) {
      display: none;
    }
  }

  /* In a low window, the text stands beside the picture. */
  @media (width >= 45em) and (height < 36em) {
    .lesson {
      grid-template:
        "top middle" minmax(0, 1fr)
        "bottom middle" auto "timeline timeline" auto / 19rem minmax(0, 1fr);
    }

    .top {
      align-content: start;
      min-height: 0;
      padding: 0.625rem 0.875rem;
      border-bottom: 0;
      overflow-y: auto;
    }

    .bottom {
      background: var(--surface);
    }

    .middle {
      --stage-min: 13rem;
      flex-direction: column;
      border-left: 1px solid var(--hair);
      overflow-y: auto;
    }

    .board {
      flex: 1 0 auto;
    }

    .aside,
    .alone .aside {
      flex: none;
      width: auto;
      max-width: none;
      padding: 0.5rem 0.75rem;
      background: none;
      font-size: 0.9375rem;
      overflow: visible;
    }
  }
</style>
