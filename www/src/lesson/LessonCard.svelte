<!-- The current step of a lesson: its text, its question or task, and the navigation. -->
<script lang="ts">
  import { type Snippet, tick, untrack } from "svelte";

  import type { Host } from "../core/types";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { called, serverHost } from "../model/hosts";
  import Icon from "../ui/Icon.svelte";
  import type { Show } from "../ui/views";
  import type { LessonId, LessonTexts } from "./catalogue";
  import { applyLayout, type Arrangement } from "./layout";
  import type { Lesson } from "./lesson.svelte";
  import LessonButtons from "./LessonButtons.svelte";
  import LessonHeader from "./LessonHeader.svelte";
  import { fill } from "./practice";
  import { recordVisit } from "./progress";
  import RichText from "./RichText.svelte";
  import { layoutAt, parseAnswer, sectionOf } from "./text";

  type Props = {
    lab: LabApi;
    open: { id: LessonId; lesson: Lesson; texts: LessonTexts };
    onclose: () => void;
    /** Called at each step with the view and the inspector tab that the step needs. */
    onarrange?: (arrangement: Arrangement) => void;
    /** Opens the step's inspector tab on request. Omitted where there is no inspector. */
    onshow?: Show;
    /** Called with the hosts that the text names while it is read, and with null afterwards. */
    onhighlight?: (hosts: ReadonlySet<Host> | null) => void;
    /** Further reading, shown at the end of the lesson. */
    related?: Snippet;
  };
  let { lab, open, onclose, onarrange, onshow, onhighlight, related }: Props = $props();

  const { id, lesson, texts } = $derived(open);
  const { part, phase, practice, diverged, explained, finished, mode } = $derived(lesson);
  const text = $derived(texts[currentLanguage()]);
  const section = $derived(sectionOf(text, part?.name ?? ""));
  const filled = (template = ""): string => (practice ? fill(template, practice.draw) : template);
  const items = $derived(section?.items.map((item) => filled(item)) ?? []);

  const isPlaying = $derived(!finished && (phase === "playing" || phase === "continuing"));
  const isQuestion = $derived(part?.is === "question" && !explained);
  const isTask = $derived(mode === "task");

  const isCorrect = $derived(
    lesson.solved || (lesson.choice !== null && lesson.choice === lesson.answer),
  );
  const verdict = $derived(
    part?.is === "task"
      ? t(isCorrect ? "lesson.taskDone" : "lesson.taskShown")
      : t(isCorrect ? "lesson.correct" : "lesson.answer", { answer: labelOf(lesson.answer) }),
  );

  let arrangement = $state.raw<Arrangement>();
  let card = $state.raw<HTMLElement>();
  let buttons = $state.raw<{ focusMain: () => void }>();
  let body: HTMLElement;

  function labelOf(key: string | null): string {
    return items.map(parseAnswer).find((answer) => answer.key === key)?.label ?? "";
  }

  function hostsNamedIn(prose: string): Set<Host> {
    const words = new Set(prose.match(/\w+/g));
    const { servers = [], clients = [] } = untrack(() => lab.picture) ?? {};
    return new Set([
      ...servers
        .map(({ sid }) => serverHost(sid))
        .filter((host) => words.has(called(host, servers))),
      ...clients.filter(({ name }) => words.has(name.toUpperCase())).map(({ host }) => host),
    ]);
  }

  $effect(() => {
    void [lab.picture, lab.playing, lesson.seeking];
    untrack(() => lesson.sync());
  });

  $effect(() => {
    if (part) recordVisit(id, part.name);
  });

  // The layout refers to the step's position, so it is applied once the lab has arrived there.
  let arrangedFor: unknown[] = [];
  $effect(() => {
    const current = [part, lab.runs];
    if (!part || lesson.seeking || current.every((value, i) => value === arrangedFor[i])) return;
    arrangedFor = current;
    untrack(() => {
      arrangement = applyLayout(lab, layoutAt(texts.en, part.name));
      onarrange?.(arrangement);
    });
  });

  $effect(() => {
    if (mode !== "reading" || lesson.seeking) return;
    const hosts = hostsNamedIn(filled(explained ? section?.explanation : section?.body));
    untrack(() => onhighlight?.(hosts));
    return () => onhighlight?.(null);
  });

  $effect(() => {
    void [part, explained];
    body.scrollTop = isTask && lesson.hints > 0 ? body.scrollHeight : 0;
  });

  // Keeps the focus in the card when the focused button disappears.
  $effect.pre(() => {
    void [part, phase, diverged];
    const hasFocus = (): boolean => {
      const focused = document.activeElement;
      return untrack(() => card?.contains(focused) === true && !focused?.matches(":disabled"));
    };
    if (hasFocus()) void tick().then(() => hasFocus() || buttons?.focusMain());
  });
</script>

<section
  class="lesson"
  aria-label={text.title}
  bind:this={card}
  data-part={part?.name}
  data-mode={mode}
  data-seeking={lesson.seeking || undefined}
>
  <LessonHeader {id} title={text.title} {lesson} {onclose} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be focusable) -->
  <div class="body" tabindex="0" bind:this={body}>
    {#if explained && !diverged}
      <p class="recap muted"><RichText text={filled(section?.body)} /></p>
    {/if}
    <div class="prose" role="status">
      {#if diverged}
        <p class="box">{t("lesson.diverged")}</p>
      {:else if explained}
        <div class="box" class:correct={isCorrect}>
          {#if lesson.choice !== null && !isCorrect}
            <p class="muted">
              <RichText text={t("lesson.choice", { choice: labelOf(lesson.choice) })} />
            </p>
          {/if}
          <h2>
            {#if isCorrect}<Icon name="check" />{/if}<span><RichText text={verdict} /></span>
          </h2>
        </div>
        <p><RichText text={filled(section?.explanation)} /></p>
      {:else}
        {#if lesson.at === 0}<p class="about muted"><RichText text={text.about} /></p>{/if}
        <p class:answered={isQuestion && lesson.choice !== null}>
          <RichText text={filled(section?.body)} />
        </p>
        {#if isTask}
          {#each items.slice(0, lesson.hints) as hint (hint)}
            <p class="hint"><RichText text={hint} /></p>
          {/each}
        {/if}
      {/if}
    </div>
    {#if isQuestion && !diverged}
      <div class="answers" role="group" aria-label={t("lesson.answers")}>
        {#each items.map(parseAnswer) as { key, label } (key)}
          <button
            class="button"
            data-answer={key}
            aria-pressed={lesson.choice === key}
            disabled={lesson.choice !== null}
            onclick={() => lesson.choose(key)}
          >
            <span><RichText text={label} /></span>
          </button>
        {/each}
      </div>
    {/if}
    {#if finished && !practice}{@render related?.()}{/if}
  </div>
  <LessonButtons
    bind:this={buttons}
    {id}
    {lesson}
    step={finished
      ? "finished"
      : isTask
        ? "task"
        : isPlaying
          ? "playing"
          : isQuestion
            ? "question"
            : "text"}
    isLabPlaying={lab.playing}
    hasHint={lesson.hints < items.length}
    tab={arrangement?.tab ?? null}
    {onshow}
  />
</section>

<style>
  /* Hides counts and flags that would give the answer away. */
  :global(body:has(.lesson [data-answer]:enabled) [data-spoiler]) {
    visibility: hidden;
  }

  .lesson {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    gap: 0.875rem;
    height: 100%;
    min-height: 0;
    font-size: 1rem;
    line-height: 1.5;
  }

  /* The shadow at the bottom edge appears only while there is more to scroll to. */
  .body {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    gap: inherit;
    min-height: 0;
    margin: -0.3125rem;
    padding: 0.3125rem;
    background:
      linear-gradient(transparent, var(--surface) 40%) bottom / 100% 1.5rem no-repeat local,
      linear-gradient(transparent, var(--shadow2)) bottom / 100% 0.75rem no-repeat var(--surface);
    overflow-y: auto;
  }

  .prose {
    display: grid;
    gap: inherit;
  }
  .box {
    padding: 0.75rem;
    border: 1.5px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--raised);
  }
  .correct {
    border-color: var(--ok);
  }
  h2 {
    display: flex;
    gap: 0.375rem;
    font-size: inherit;
    font-weight: 700;
    text-wrap: pretty;
  }
  h2 :global(svg) {
    margin-top: 0.1875rem;
    color: var(--ok);
  }
  .hint {
    padding-inline-start: 0.625rem;
    border-inline-start: 3px solid var(--line);
  }
  .recap {
    font-size: var(--t-14);
  }
  .answers {
    display: grid;
    gap: 0.5625rem;
  }
  .answers .button {
    justify-content: start;
    gap: 0.625rem;
    height: auto;
    min-height: 2.75rem;
    padding-block: 0.375rem;
    font-size: 0.9375rem;
    font-weight: 500;
    line-height: 1.35;
    text-align: start;
    white-space: normal;
  }
  .answers .button::before {
    flex: none;
    box-sizing: border-box;
    width: 1rem;
    height: 1rem;
    border: 1.5px solid var(--line);
    border-radius: 50%;
    content: "";
  }
  .answers .button[aria-pressed="true"]::before {
    border: 0.3125rem solid var(--text);
  }

  @media (width < 45em), (height < 54em) {
    .recap {
      display: none;
    }
  }

  @media (width < 45em), (height < 32.5em) {
    .lesson {
      gap: 0.5rem;
      font-size: 0.9375rem;
      line-height: 1.4;
    }
    .lesson:lang(zh) {
      line-height: 1.55;
    }
    .box {
      padding: 0.375rem 0.625rem;
      border-radius: var(--r-m);
    }
    .answers {
      gap: 0.4375rem;
    }
    .answers .button {
      padding-block: 0.125rem;
    }
    .about,
    .answered,
    .answers :disabled[aria-pressed="false"] {
      display: none;
    }
  }
</style>
