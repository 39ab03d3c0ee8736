<script lang="ts">
  // The card of a lesson: what is said at this moment, a question or a task, and the way on.
  import { tick, untrack } from "svelte";

  import type { Host } from "../core/types";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { called, serverHost } from "../model/hosts";
  import Icon from "../shell/Icon.svelte";
  import type { Tab } from "../shell/tabs";
  import type { OpenLesson } from ".";
  import { LESSONS, numberOf } from "./catalogue";
  import LessonHead from "./LessonHead.svelte";
  import { fill, newSeed } from "./practice";
  import { visit } from "./progress";
  import { answerOf, sectionOf } from "./text";
  import Words from "./Words.svelte";

  let { lab, open, onclose, ontab, onshow, onlight }: {
    lab: LabApi; open: OpenLesson; onclose: () => void;
    /** Where there is an inspector: to choose the tab of a new part, and to bring it into sight. */
    ontab?: (tab: Tab) => void; onshow?: (tab: Tab) => void;
    /** Hears of whom the words speak while they are read; null at other times. */
    onlight?: (hosts: ReadonlySet<Host> | null) => void;
  } = $props();
  const { id, lesson, words } = $derived(open);
  const { part, phase, practice, isLeft } = $derived(lesson);
  const next = $derived(LESSONS[numberOf(id)]);

  const text = $derived(words[currentLanguage()]);
  const section = $derived(sectionOf(text, part?.name ?? ""));
  /** A tab stays until a section names another. */
  const directions = $derived(words.en.sections.slice(0, lesson.at + (practice ? 2 : 1)).findLast(({ tab }) => tab));
  const filled = (words = ""): string => (practice ? fill(words, practice.drawn) : words);
  const items = $derived(section?.items.map((item) => filled(item)) ?? []);
  const wordsOf = (key: string | null): string => items.map(answerOf).find((one) => one.key === key)?.words ?? "";

  const isTold = $derived(phase === "why" || phase === "after");
  const isOver = $derived(practice ? isTold : part?.name === "end");
  const plays = $derived(!isOver && (phase === "plays" || phase === "after"));
  const asks = $derived(part?.is === "question" && !isTold);
  const acts = $derived(part?.is === "task" && phase === "reads");
  const isRight = $derived(lesson.solved || (lesson.said !== null && lesson.said === lesson.answer));
  const verdict = $derived(part?.is === "task" ? t(isRight ? "lesson.done" : "lesson.shown")
    : t(isRight ? "lesson.right" : "lesson.answer", { right: wordsOf(lesson.answer) }));

  /** A click so soon after the button has become "Skip" was meant for what it said before. */
  const UNSEEN_MS = 700;
  const hurries = $derived(plays || (acts && lab.playing));
  const skips = $derived((asks || acts) && !hurries);
  let skipsSince = 0;
  $effect(() => { if (skips) skipsSince = performance.now(); });
  const goOn = ({ detail }: MouseEvent): void => {
    if (skips && detail > 0 && performance.now() - skipsSince < UNSEEN_MS) return;
    if (acts && hurries) void lesson.hurry();
    else lesson.goOn();
  };

  let card = $state.raw<HTMLElement>();
  let body: HTMLElement;
  $effect(() => {
    void [lab.picture, lab.playing, lesson.moving];
    untrack(() => lesson.see());
  });
  // The address is that of the part: to be sent to somebody, and for a reload.
  $effect(() => {
    if (!part) return;
    visit(id, part.name);
    if (window.location.hash.startsWith("#/learn") || !ontab) return;
    const query = /\?.*/.exec(window.location.hash)?.[0] ?? "";
    window.history.replaceState(null, "", `#/lesson/${id}/${part.name}${practice ? `/${practice.seed}` : ""}${query}`);
  });
  $effect(() => {
    void [part, lab.runs];
    untrack(() => {
      const server = lab.picture?.servers.find(({ sid }) => sid === directions?.sid);
      lab.select(server ? { kind: "server", sid: server.sid } : null);
      ontab?.(directions?.tab ?? "story");
    });
  });
  $effect(() => {
    if (plays || acts || isLeft || lesson.moving) return;
    const names = new Set(filled(isTold ? section?.why : section?.say).match(/\w+/g));
    const { servers = [], clients = [] } = untrack(() => lab.picture) ?? {};
    onlight?.(new Set([
      ...servers.map(({ sid }) => serverHost(sid)).filter((host) => names.has(called(host, servers))),
      ...clients.filter(({ name }) => names.has(name.toUpperCase())).map(({ host }) => host),
    ]));
    return () => onlight?.(null);
  });
  $effect(() => {
    void [part, isTold];
    body.scrollTop = acts && lesson.hints > 0 ? body.scrollHeight : 0;
  });
  // What had the focus goes away with what it was for.
  $effect.pre(() => {
    void [part, phase, isLeft];
    const hasFocus = (): boolean => untrack(() => card?.contains(document.activeElement) === true && !document.activeElement?.matches(":disabled"));
    if (hasFocus()) void tick().then(() => { if (!hasFocus()) card?.querySelector<HTMLElement>(".on")?.focus(); });
  });
</script>

<section
  class="lesson" aria-label={text.title} bind:this={card}
  data-part={part?.name} data-doing={acts ? "acts" : plays || isLeft ? "watches" : "reads"} data-moving={lesson.moving || undefined}
>
  <LessonHead {id} title={text.title} {lesson} {onclose} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keys) -->
  <div class="body" tabindex="0" bind:this={body}>
    {#if isTold && !isLeft}<p class="before muted"><Words text={filled(section?.say)} /></p>{/if}
    <div class="said" role="status">
      {#if isLeft}
        <p class="box">{t("lesson.left")}</p>
      {:else if isTold}
        <div class="box" class:right={isRight}>
          {#if lesson.said !== null && !isRight}<p class="muted"><Words text={t("lesson.said", { said: wordsOf(lesson.said) })} /></p>{/if}
          <h2>{#if isRight}<Icon name="tick" />{/if}<span><Words text={verdict} /></span></h2>
        </div>
        <p><Words text={filled(section?.why)} /></p>
      {:else}
        {#if lesson.at === 0}<p class="about muted"><Words text={text.about} /></p>{/if}
        <p class:asked={asks && lesson.said !== null}><Words text={filled(section?.say)} /></p>
        {#if acts}{#each items.slice(0, lesson.hints) as hint (hint)}<p class="hint"><Words text={hint} /></p>{/each}{/if}
      {/if}
    </div>
    {#if asks && !isLeft}
      <div class="answers" role="group" aria-label={t("lesson.answers")}>
        {#each items.map(answerOf) as { key, words: what } (key)}
          <button class="button" data-answer={key} aria-pressed={lesson.said === key} disabled={lesson.said !== null} onclick={() => lesson.say(key)}>
            <span><Words text={what} /></span>
          </button>
        {/each}
      </div>
    {/if}
    {#if isOver && !practice && ontab}
      {#await import("../reference/MoreToWatch.svelte") then { default: MoreToWatch }}<MoreToWatch lesson={id} />{/await}
    {/if}
  </div>
  <div class="ways">
    {#if acts && !isLeft}
      {@const hasHint = lesson.hints < items.length}
      <div class="row">
        <button class="button" data-hint={hasHint || undefined} data-show={!hasHint || undefined} onclick={() => (hasHint ? lesson.hint() : lesson.show())}>
          {t(hasHint ? "lesson.hint" : "lesson.show")}
        </button>
        <button class="button" data-anew onclick={() => void lesson.resume()}>{t("lesson.anew")}</button>
      </div>
    {:else if isOver}
      <div class="row">
        <button class="button" class:primary={!practice} class:on={!practice} data-practise onclick={() => void lesson.practise(newSeed())}>
          <Icon name="dice" size={16} />{t(practice ? "lesson.again" : "lesson.practise")}
        </button>
      </div>
    {/if}
    <button class="button last" data-last aria-label={t("lesson.last")} aria-disabled={lesson.at === 0 && phase === "reads"} onclick={() => void lesson.goBack()}>
      <Icon name="back" size={16} /><span>{t("lesson.last")}</span>
    </button>
    {#if onshow && directions?.tab && !acts && !isOver}
      {@const { tab } = directions}
      <button class="button tab" data-tab onclick={() => onshow(tab)}><Icon name="list" size={16} />{t(`tab.${tab}`)}</button>
    {/if}
    {#if isLeft}
      <button class="button primary on" data-back onclick={() => void lesson.resume()}>{t("lesson.back")}</button>
    {:else if isOver}
      <a class="button on" class:primary={practice} data-next href={next ? `#/lesson/${next}` : "#/learn"}>
        {t(next ? "lesson.next" : "lesson.all")}<Icon name="forward" size={16} />
      </a>
    {:else}
      {@const isNext = !plays && !asks && !acts}
      <button class="button on" class:primary={isNext} data-on={isNext || undefined} data-skip={!isNext || undefined} onclick={goOn}>
        {t(isNext ? "lesson.on" : hurries ? "lesson.ahead" : "lesson.skip")}<Icon name={hurries ? "end" : "forward"} size={16} />
      </button>
    {/if}
  </div>
</section>

<style>
  .lesson { display: flex; flex-direction: column; gap: 14px; height: 100%; min-height: 0; }
  :global(.embed) .lesson { padding: 10px 14px; }

  /* A shade at the lower edge says that there is more. */
  .body {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: inherit;
    min-height: 0;
    margin: -5px;
    padding: 5px;
    background:
      linear-gradient(transparent, var(--surface) 40%) bottom / 100% 24px no-repeat local,
      linear-gradient(transparent, var(--shadow2)) bottom / 100% 12px no-repeat var(--surface);
    overflow-y: auto;
  }

  .said { display: grid; gap: inherit; }
  .box, .answers { padding: 12px; border: 1.5px solid var(--hair); border-radius: var(--r-l); background: var(--raised); }
  .right { border-color: var(--ok); }
  h2 { display: flex; gap: 6px; font-size: inherit; font-weight: 700; text-wrap: pretty; }
  h2 :global(svg) { flex: none; height: 1lh; color: var(--ok); }
  .hint { padding-inline-start: 10px; border-inline-start: 3px solid var(--line); }
  .answers { display: grid; gap: 9px; }
  .answers .button { justify-content: start; gap: 10px; min-height: 44px; padding-block: 6px; font-weight: 500; line-height: 1.35; text-align: start; white-space: normal; }
  .answers .button::before { flex: none; width: 16px; height: 16px; border: 1.5px solid var(--line); border-radius: 50%; content: ""; }
  .answers .button[aria-pressed="true"]::before { border: 5px solid var(--text); }
  .answers :disabled { cursor: default; }
  .ways, .row { display: flex; flex-wrap: wrap; gap: 12px 8px; }
  .ways .button { min-height: 44px; text-decoration: none; }
  a:not(.primary) { color: inherit; }
  .row { width: 100%; }
  .row > *, .on { flex: 1; }

  .before { font-size: var(--t-14); }

  @media (width < 45em), (height < 54em) {
    .before { display: none; }
  }

  @media (width >= 80em) {
    .tab { display: none; }
  }

  @media (width < 80em) {
    .last span { display: none; }
  }

  @media (width < 45em), (height < 32.5em) {
    .lesson { gap: 8px; font-size: 0.9375rem; line-height: 1.4; }
    .lesson:lang(zh) { line-height: 1.55; }
    .box { padding: 6px 10px; border-radius: var(--r-m); }
    .answers { gap: 7px; padding: 0; border: 0; background: none; }
    .answers .button { padding-block: 2px; }
    .about, .asked, .answers :disabled[aria-pressed="false"] { display: none; }
    .row { display: contents; }
    .last { order: -1; }
    .ways .button { padding-inline: 8px; }
  }
</style>
