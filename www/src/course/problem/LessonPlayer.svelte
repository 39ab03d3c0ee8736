<!-- Some steps of a lesson, or one of its generated problems, in a simulator of its own. It fills a flex column. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";

  import { ownLab } from "../challenge/page-lab.svelte";
  import { readingTime } from "../../i18n/caption";
  import { type LessonId, loadLesson } from "../lesson/catalogue";
  import { Lesson } from "../lesson/lesson.svelte";
  import LessonView from "../lesson/LessonView.svelte";
  import { getPresentation } from "../lesson/lecture-context";
  import { type LessonContent, markedQuestions, type Question } from "../lesson/steps";
  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { progressOf } from "./lesson-progress";
  import type { Asking } from "./props";

  type Props = Asking & {
    settings: Settings;
    id: LessonId;
    /** Shows the generated problem for this seed instead of the steps. */
    seed?: number | undefined;
    /** The answer that has already been given to the generated problem. */
    given?: readonly string[] | undefined;
    /** Selects the steps to show, their wording, and the index of the first. */
    select?: (content: LessonContent) => LessonContent & { at: number };
  };
  let { settings, id, seed, given, select, onchoose, onskip, withheld, onresult, onward }: Props =
    $props();

  const presentation = getPresentation();
  const lab = new Lab(startWorker(), { readingTime });

  let lesson = $state.raw<Lesson | null>(null);
  let hasFailed = $state(false);
  let visits = 0;
  /** Resolves when the previous lesson has stopped using the lab. */
  let closing = Promise.resolve();
  let current: Lesson | undefined;
  /** The lesson's own wording, which the speaker notes show. */
  let fullTexts: LessonContent["texts"];

  onDestroy(() => {
    visits += 1;
    void current?.close();
  });
  ownLab(lab, () => settings.reduced);

  /** Returns -1 for a prediction that earns no points. */
  const indexOf = ({ content, practice }: Lesson, question: Question): number =>
    practice ? 0 : markedQuestions(content).indexOf(question);

  async function load(): Promise<void> {
    const visit = ++visits;
    closing = current?.close() ?? closing;
    lesson = null;
    const [content] = await Promise.all([loadLesson(id), closing]);
    if (visit !== visits) return;

    const { at, ...shown } = select?.(content) ?? { ...content, at: 0 };
    const { steps } = shown;
    fullTexts = content.texts;
    const opened: Lesson = new Lesson(lab, shown, (step, _, choice) => {
      if (step.is !== "question" || choice === null || opened.answer === null) return;
      if (opened.practice) onresult?.(choice === opened.answer);
    });
    const isMarked = seed !== undefined || markedQuestions(shown).length > 0;
    if (withheld && isMarked) opened.withhold(withheld.choice);
    current = opened;
    hasFailed = false;

    const start = presentation?.start;
    const named = steps.findIndex(({ name }) => name === start?.step);
    const revealed = start?.answers[0];
    const opening =
      seed === undefined ? opened.goTo(named < 0 ? at : named) : opened.startPractice(seed);
    if (seed !== undefined || revealed !== undefined) await opening;

    if (visit === visits && revealed !== undefined) {
      if (opened.step.is === "task") void opened.showSolution();
      else await opened.restoreAnswer(revealed);
    }
    if (visit === visits && opened.practice && given?.[0]) await opened.restoreAnswer(given[0]);
    if (visit !== visits) return;

    if (opened.practice && opened.explained) onresult?.(opened.choice === opened.answer);
    if (seed === undefined || opened.practice) lesson = opened;
  }

  const loaded = $derived(`${id}/${seed}`);
  $effect(() => {
    void loaded;
    untrack(load).catch((error: unknown) => {
      console.warn(error);
      hasFailed = true;
    });
  });

  $effect(() => {
    const choice = lesson?.choice;
    untrack(() => {
      if (!choice || lesson?.step.is !== "question" || lesson.explained) return;
      const index = indexOf(lesson, lesson.step);
      if (index >= 0) onchoose?.(index, choice);
    });
  });

  $effect(() => {
    if (lesson?.step.is !== "question" || lesson.choice !== null) return;
    const index = indexOf(lesson, lesson.step);
    if (index < 0) return;
    if (lesson.mode === "playing" || lesson.explained) untrack(() => onskip?.(index));
  });

  $effect(() => {
    if (lesson) presentation?.report(progressOf(lesson, fullTexts));
  });

  /** A task is solved by the script, because a remote cannot act on the run. */
  export function next(): boolean {
    if (!lesson) return !hasFailed;
    if (lesson.mode === "finished" && !lesson.showsMistake) return false;
    void (lesson.mode === "task" ? lesson.showSolution() : lesson.next());
    return true;
  }

  export function back(): boolean {
    if (!lesson) return !hasFailed;
    const hasBegun = lesson.explained || (lesson.mode === "playing" && lesson.step.is !== "mark");
    if (!hasBegun && (lesson.practice || lesson.at === 0)) return false;
    void (lesson.practice ? lesson.resume() : lesson.back());
    return true;
  }

  export function currentLab(): Lab {
    return lab;
  }
</script>

<RequestError {lab} />
{#if lesson}
  {#key lesson}<LessonView {lab} {lesson} standalone {...onward && { onward }} />{/key}
{:else if hasFailed}
  <LoadError retry={load} />
{:else if !lab.problem && !lab.failure}
  <p class="muted" role="status">{t("lesson.loading")}</p>
{/if}
