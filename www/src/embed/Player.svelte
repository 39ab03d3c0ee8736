<!-- What is seen of an embed: the stage, its sentence, and time. Whatever happens there is told to the page around it. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { Picture, Selection } from "../model/picture";
  import Drawing from "../shell/Drawing.svelte";
  import Hint from "../shell/Hint.svelte";
  import Icon from "../shell/Icon.svelte";
  import { Narration, readingMs, tellIn } from "../shell/narrator";
  import { Palette } from "../shell/palette.svelte";
  import Problem from "../shell/Problem.svelte";
  import Stage from "../stage/Stage.svelte";
  import Controls from "./Controls.svelte";
  import type { Parent } from "./messages";
  import type { Options } from "./options";
  import type { Show } from "./show.svelte";

  let { show, options, parent }: { show: Show; options: Options; parent: Parent } = $props();

  const OUTWARD = "M8.500 4.500h-4v11h11v-4M12 3.500h4.500V8M16.500 3.500 9.500 10.500";

  const { lab } = untrack(() => show);
  const tellOf = (picture: Picture) => tellIn(picture, picture.moment?.told ?? []);
  lab.setReading((picture) => readingMs(tellOf(picture).text));
  const told = $derived(lab.picture && tellOf(lab.picture));
  const broken = $derived(lab.picture?.broken ?? []);
  const lesson = $derived(options.rail ? show.lesson : null);

  const palette = new Palette(lab, () => lab.refuse(t("embed.noForm")));
  let menu = $state.raw<{ target: NonNullable<Selection>; x: number; y: number } | null>(null);
  let reads = $state(false);
  const select = (selection: Selection): boolean => {
    if (palette.aim(selection)) return false;
    lab.select(selection);
    return true;
  };

  const moment = $derived(lab.picture?.moment);
  const broke = $derived(broken.length);
  $effect(() => {
    void [moment, broke];
    if (show.address === null) return;
    untrack(() => parent.tell({
      is: "event", position: lab.cursor.position, at_us: lab.picture?.at_us ?? 0, text: told?.text ?? "", broken: broken.map(({ invariant }) => invariant),
    }));
  });
  $effect(() => {
    if (lesson && show.address !== null) parent.tell({ is: "step", lesson: lesson.id, step: lesson.lesson.at + 1, steps: lesson.lesson.parts.length });
  });
  $effect(() => {
    if (lesson?.lesson.answered) parent.tell({ is: "answered", lesson: lesson.id, ...lesson.lesson.answered });
  });
  $effect(() => {
    const message = lab.failure ?? lab.problem?.message;
    if (message !== undefined) parent.tell({ is: "error", message: message || t("problem.trace") });
  });
</script>

{#if lab.bugs.length > 0}
  {#await import("../bugs/BugBar.svelte") then { default: BugBar }}<BugBar bugs={lab.bugs} />{/await}
{/if}
<div class="scene">
  <div class="board" class:broken={broke > 0}>
    {#if lab.journal}
      {#await import("../shell/Stopped.svelte") then { default: Stopped }}<Stopped {lab} />{/await}
    {:else if lab.status === "failed"}
      <p class="blank" role="alert"><b>{t("load.failed")}</b>{lab.failure}</p>
    {:else if lab.picture}
      <Stage
        picture={lab.picture} selection={lab.selection} onselect={select} reduced={lab.reducedMotion} corner={0}
        focus={!lab.playing && told ? new Set(told.hosts) : undefined}
        onmenu={(target, x, y) => { if (!palette.aim(target)) menu = { target, x, y }; }}
      />
    {:else if !lab.problem}
      <p class="blank" role="status">{t("load.core", { kb: Math.round(lab.loading.loaded / 1024) })}</p>
    {/if}
  </div>
  {#if lesson}<div class="rail"><lesson.Card {lab} open={lesson} onclose={() => show.leaveLesson()} /></div>{/if}
  {#if lab.problem}<div class="over"><Problem {lab} problem={lab.problem} /></div>{/if}
</div>
{#if broke > 0}
  {#await import("./Breach.svelte") then { default: Breach }}<Breach {broken} />{/await}
{/if}
<div class="below">
  <div class="telling"><Narration {lab} text={told?.text ?? ""} /><Hint {lab} {palette} /></div>
  <div class="ways">
    <a href="{window.location.pathname}?lang={currentLanguage()}{show.address ?? ''}" target="_blank" rel="noopener" aria-label={t("embed.whole")}>
      <span>{t("embed.whole")}</span><Drawing path={OUTWARD} size={16} />
    </a>
    <button data-transcript aria-label={t("embed.transcript")} onclick={() => { lab.pause(); reads = true; }}>
      <span>{t("embed.transcript")}</span><Icon name="list" size={16} />
    </button>
  </div>
  <Controls {lab} keys={options.keys} />
</div>

{#if menu}
  {@const { target, x, y } = menu}
  {#await import("../shell/ActMenu.svelte") then { default: ActMenu }}
    {#key menu}<ActMenu {lab} {target} {x} {y} onclose={() => { menu = null; }} ondo={(what) => void palette.do(what)} />{/key}
  {/await}
{/if}
{#if palette.showsAll}
  {#await import("../faults") then { FaultsDialog }}<FaultsDialog {lab} {palette} />{/await}
{/if}
{#if reads}
  {#await import("./Transcript.svelte") then { default: Transcript }}<Transcript {lab} onclose={() => { reads = false; }} />{/await}
{/if}

<style>
  .scene { position: relative; display: flex; flex: 1; min-height: 0; }
  .board { position: relative; flex: 1; min-width: 0; min-height: 0; overflow: clip; }
  /* A finger on the stage scrolls the page around it. */
  .board :global(*) { touch-action: manipulation !important; }
  .broken { border: 3px solid var(--danger); }
  .blank { display: grid; place-content: center; height: 100%; padding: 16px; text-align: center; }
  .over { position: absolute; inset: auto 8px 8px; }
  .rail { flex: none; width: 19rem; border-inline-start: 1px solid var(--hair); background: var(--raised); overflow-y: auto; }
  .rail :global(section.lesson) { border: 0; outline-offset: -3px; }

  .below { display: grid; flex: none; grid-template-columns: minmax(0, 1fr) auto; gap: 2px 12px; padding: 2px 16px 12px; border-top: 1px solid var(--hair); background: var(--surface); }
  .telling { display: flex; flex-direction: column; height: 3.25rem; }
  .telling :global(p.narration) { padding: 4px 0 0; font-size: clamp(var(--t-14), 1.8vw, var(--t-16)); }
  .ways { display: grid; align-content: start; justify-items: end; padding-top: 2px; }

  .ways > * {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 6px;
    min-width: 24px;
    height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--link);
    font-size: var(--t-14);
    font-weight: 600;
    text-decoration: none;
    cursor: pointer;
  }

  .ways > :hover { text-decoration: underline; }

  @media (width < 45em) {
    .scene { flex-direction: column; }
    .rail { width: auto; height: 45%; border-block-start: 1px solid var(--hair); border-inline-start: 0; }
    .below { column-gap: 2px; padding: 0 8px 8px; }
    .telling { height: 4rem; }
    .ways span { display: none; }
  }

  @media (width < 45em) and (height < 25em) {
    .rail { --t-16: var(--t-12); --t-14: var(--t-12); }
    .rail :global(:is(.title, .parts)) { display: none; }
    .rail :global(.said) { padding-inline-end: 24px; }
    .telling { height: 3.25rem; }
    .telling :global(p.narration) { font-size: var(--t-12); line-height: 1.3; }
  }
</style>
