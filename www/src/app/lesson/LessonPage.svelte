<!-- The page of a lesson. It has its own simulator, so the lab keeps its run. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { openInLab, ownLab } from "../../course/challenge/page-lab.svelte";
  import { readingTime } from "../../i18n/caption";
  import { type OpenLesson, openLesson } from "../../course/lesson/open-lesson";
  import { cardOf } from "../../course/lesson/catalogue";
  import { fetchFirstStep } from "../../course/lesson/fetch-lesson";
  import LessonHeader from "../../course/lesson/LessonHeader.svelte";
  import PhaseBar from "../../course/lesson/PhaseBar.svelte";
  import NextLinks from "../../course/outline/NextLinks.svelte";
  import { COURSE } from "../../course/outline/lesson-record";
  import { routeLink } from "../../course/outline/short-routes";
  import { announceProgress } from "../../course/lesson/saved-progress";
  import { keepStep, stepAddress } from "../../course/lesson/saved-step.svelte";
  import { ahead } from "../../engine/prerecorded-responses";
  import { startWorker } from "../../engine/worker-client";
  import { Lab } from "../../engine/model/lab.svelte";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import OpenSteps from "./OpenSteps.svelte";

  /** `visit` is a new object for each navigation, so that the same address can be opened again. */
  let { settings, visit }: { settings: Settings; visit: { address: string } } = $props();

  const KEY_OWNERS =
    "dialog, input, textarea, select, [role=menu], [role=dialog], [role=slider], [data-answer]";

  const recorded = fetchFirstStep(untrack(() => visit.address).split("/")[2] ?? "");
  const lab = new Lab(recorded ? ahead(startWorker(), recorded) : startWorker(), { readingTime });

  let open = $state.raw<OpenLesson | null>(null);
  let isRestored = $state(false);
  let hasFailed = $state(false);
  let visits = 0;
  /** Resolves when the previous lesson has stopped using the lab. */
  let closing = Promise.resolve();
  /** The address that this page last put in the URL. */
  let written = "";

  // The next page may have read the progress before the last answer is recorded.
  ownLab(
    lab,
    () => settings.reduced,
    () => close().then(announceProgress),
  );
  keepStep(() => (isRestored ? open : null));

  /** An answer that the simulator has yet to judge is recorded before this resolves. */
  function close(): Promise<void> {
    visits += 1;
    closing = open?.lesson.close() ?? closing;
    return closing;
  }

  async function load(address: string): Promise<void> {
    void close();
    const current = visits;
    open = null;
    isRestored = false;
    await closing;
    lab.dismiss();
    const opened = await openLesson(lab, address, () => current === visits, COURSE);
    if (current !== visits) return;
    hasFailed = false;
    open = opened;
    await opened?.ready;
    if (current === visits) isRestored = true;
  }

  /** The arrow keys, a presenter remote, and n and N turn the pages. */
  function onkeydown(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, repeat } = event;
    if (!open || event.defaultPrevented || altKey || ctrlKey || metaKey || repeat) return;
    if (target instanceof Element && target.closest(KEY_OWNERS)) return;
    const { lesson } = open;
    if (lesson.mode === "task") return;
    const letter = settings.letters ? key : "";
    if (key === "ArrowLeft" || key === "PageUp" || letter === "N") void lesson.back();
    else if (key === "ArrowRight" || key === "PageDown" || letter === "n") void lesson.next();
    else return;
    event.preventDefault();
  }

  $effect(() => {
    const { address } = visit;
    untrack(() =>
      load(address).catch((error: unknown) => {
        console.warn(error);
        hasFailed = true;
      }),
    );
  });

  // Keeps the current step in the URL, for sharing and for a reload.
  $effect(() => {
    if (!open) return;
    const { id, lesson } = open;
    const address = stepAddress(id, lesson);
    document.title = `${cardOf(id).title[currentLanguage()]} · Zablab`;
    const [route, query] = window.location.hash.split(/(\?.*)/);
    // The hash changes before its event arrives. A requested address stays until it has opened.
    if (route !== written && (lesson.seeking || route !== visit.address)) return;
    written = address;
    window.history.replaceState(null, "", address + (query ?? ""));
  });

  function lookCloser(): void {
    if (!open) return;
    const { view, arrangement, parts } = open.lesson.shown;
    const title = cardOf(open.id).title[currentLanguage()];
    void openInLab(lab, title, { view, arrangement, hasLogs: parts.has("logs") });
  }
</script>

<svelte:window {onkeydown} />

<div class="page">
  <LessonHeader
    {settings}
    {open}
    route={open ? routeLink(open.id) : undefined}
    onlab={lookCloser}
  />
  <main class="flex-column">
    <RequestError {lab} />
    {#if open}
      {const { id, lesson } = $derived(open)}
      {#if lesson.content.isShort}<PhaseBar current={lesson.setting.phaseTopic} />{/if}
      {#key open}
        <open.View {lab} {lesson}>
          {#snippet ending(notes)}
            <LazyComponent load={() => import("./LessonEnding.svelte")} lesson={id} {notes} />
          {/snippet}
          {#snippet onward()}
            <OpenSteps {id} {lesson} />
            <NextLinks {id} />
          {/snippet}
        </open.View>
      {/key}
    {:else if hasFailed}
      <LoadError retry={() => load(visit.address)} />
    {:else if lab.problem}
      <a class="button large primary all" href="#/learn">{t("lesson.all")}</a>
    {/if}
  </main>
</div>

<style>
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    /* In a very low window, the page scrolls. */
    height: max(100dvh, 21rem);
  }

  main {
    gap: 0.5rem;
    padding: 0.75rem;
  }

  .all {
    align-self: center;
  }

  @media (width < 45em) {
    .page {
      height: max(100dvh, 38rem);
    }

    main {
      padding: 0.375rem;
    }
  }
</style>
