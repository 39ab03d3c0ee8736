<!-- The stage of a lesson's step: what the step points at, and what a click on a host does. -->
<script lang="ts">
  import type { ComponentProps } from "svelte";

  import { serverHost } from "../../engine/model/hosts";
  import type { Selection } from "../../engine/model/picture/picture";
  import { focusedHosts } from "../../stage/dimming";
  import { resolveFocus } from "../../stage/focus";
  import type { ChosenEvidence } from "../../stage/subject";
  import { focusWords } from "./directives";
  import { hostLookup } from "./host-names.svelte";
  import type { Lesson } from "./lesson.svelte";
  import LessonStage from "./LessonStage.svelte";
  import { stepSubject } from "./step-subject";

  type Props = Omit<
    ComponentProps<typeof LessonStage>,
    "path" | "figure" | "outdated" | "litHosts" | "subject" | "onpick"
  > & {
    lesson: Lesson;
    /** False during playback, and once the user has changed the run. */
    isAtRest: boolean;
    /** The tally or the comparison that decided the step. */
    decision: ChosenEvidence | null;
  };
  let { lab, lesson, isAtRest, decision, ...stage }: Props = $props();

  const hostsNamed = hostLookup(() => lab);

  const { step, shown: setting, mode, player, passage } = $derived(lesson);
  const { path, figure } = $derived(setting);
  const isOutdated = $derived(
    lesson.seeking && (step.is === "task" || lesson.hasNewRun || lesson.showsVariant),
  );

  const focus = $derived(resolveFocus(focusWords(passage), (name) => hostsNamed(name)[0]));
  const subject = $derived(stepSubject(lesson, focus));

  /** The hosts on which a click continues the lesson, instead of selecting them. */
  const triggers = $derived(
    isAtRest && mode === "reading" ? passage.clicks.flatMap(hostsNamed) : [],
  );
  const actors = $derived(
    player.busy || player.isReviewing ? (player.caption?.actors ?? []) : null,
  );
  /** The focus describes the run at rest, before the first move of a task. */
  const shownFocus = $derived(isAtRest ? focus : undefined);
  const hosts = $derived(new Set(actors ?? [...focusedHosts({ focus: shownFocus }), ...triggers]));

  function isTrigger(selection: Selection): boolean {
    if (selection?.kind === "server") return triggers.includes(serverHost(selection.sid));
    return selection?.kind === "client" && triggers.includes(selection.host);
  }

  function onpick(selection: Selection): boolean {
    if (isTrigger(selection)) {
      void lesson.next();
      return false;
    }

    // The actions on the selection apply to the end of the turn that is playing.
    if (selection && mode === "task") void lesson.attempt?.skipTurn();
    return true;
  }
</script>

<div class={{ tree: stage.view === "data" && !figure }}>
  <LessonStage
    {...stage}
    {lab}
    path={path && lesson.fill(path)}
    {figure}
    arrangement={setting.arrangement}
    outdated={isOutdated}
    litHosts={hosts}
    subject={{ ...subject, focus: shownFocus, evidence: decision }}
    {onpick}
  />
</div>

<style>
  div {
    display: contents;
  }

  /* A tree folds what the step does not name, which leaves room for the caption and the calls. */
  @media (width < 45em) {
    .tree {
      --stage-min: 8.75rem;
    }
  }
</style>
