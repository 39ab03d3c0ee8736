<script lang="ts">
  // The lab: the stage, and around it everything that moves, breaks and explains it.
  import { tick, untrack } from "svelte";

  import { ahead } from "../core/ahead";
  import { startWorker } from "../core/client";
  import { firstRun, isNewVisit } from "../early";
  import { t } from "../i18n/t.svelte";
  import { Lab } from "../model/lab.svelte";
  import { serverHost } from "../model/hosts";
  import type { Picture, Selection } from "../model/picture";
  import Stage from "../stage/Stage.svelte";
  import type { View } from "../diagram/view";
  import type { Form } from "./acts";
  import type { First } from "./first";
  import Drawing from "./Drawing.svelte";
  import { FIRST_ICONS } from "./first-icons";
  import type { Hands } from "./hands";
  import type { Narration } from "./narrator";
  import { actsOf, DEFAULT, scriptOf } from "./presets";
  import type { Settings } from "./settings.svelte";
  import type { Show, Tab } from "./tabs";
  import TopBar, { type Asked } from "./TopBar.svelte";
  import { type Guide, openAddress } from "./visit";

  let { settings, visit, shown }: {
    settings: Settings;
    /** The address of a run or a lesson that is to be opened. */
    visit: { link: string | null };
    /** False while another page is over it. */
    shown: boolean;
  } = $props();

  const core = startWorker();
  const lab = new Lab(firstRun ? ahead(core, firstRun) : core);
  // What tests and a curious reader's console may look at.
  Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });

  let width = $state.raw(window.innerWidth);
  // As in the style sheets: what fits depends on the size of the reader's text.
  const em = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const phone = $derived(width < 45 * em);
  const drawer = $derived(!phone && width < 80 * em);

  let asked = $state.raw<Asked | null>(null);
  let menu = $state.raw<{ target: NonNullable<Selection>; x: number; y: number } | null>(null);
  let tab = $state.raw<Tab>("story");
  let sheet = $state(0);
  let open = $state(false);
  let diagram = $state<View>("");
  let narration = $state.raw<Narration>();
  let narrator = $state.raw<typeof import("./narrator") | null>(null);
  const words = import("./narrator").then((module) => {
    narrator = module;
    lab.setReading((picture) => module.readingMs(textOf(picture)));
  });
  // Until the words are there, nothing happens that they are to tell: only the servers start.
  lab.setQuestion((next) => (lab.frameAt(next)?.at_us ?? 0) > 0);
  let hands = $state.raw<Hands | null>(null);
  const palette = $derived(hands?.palette);
  void import("./hands").then(({ handsFor }) => { hands = handsFor(lab, page); });

  /** Only about the run that a first visit begins with. */
  let first = $state.raw<First | null>(null);
  const greeted = (): void => { first = null; };
  let lesson = $state.raw<Guide | null>(null);
  /** Of whom its words speak. */
  let lit = $state.raw<ReadonlySet<string> | null>(null);
  const leaveLesson = (): void => {
    lesson = null;
    lab.setQuestion(() => false);
    lab.wait("question", false);
    // Else a reload would begin it anew.
    window.history.replaceState(null, "", "#/lab");
  };

  const onclose = (): void => { asked = null; };
  const toRuns = (): void => { asked = "ensemble"; };
  const oncompare = (): void => { diagram = "twin"; };
  const onopened = (): void => {
    greeted();
    onclose();
  };

  /** How many runs were begun: the question is about none but the first. */
  let begun = 0;
  const begin = async (script: string, acts: string[]): Promise<void> => {
    begun += 1;
    first = null;
    palette?.leave();
    if (!(await lab.open(script, acts))) return;
    if (!settings.reduced) lab.play();
  };

  let isFirst = true;
  const enter = async (to: string | null): Promise<void> => {
    const isLesson = to?.startsWith("#/lesson/") === true;
    const before = isFirst && !isNewVisit && !isLesson && !to?.startsWith("#/scenario/") ? (await import("./kept")).kept() : null;
    isFirst = false;
    if (before !== null && await lab.openLink(before)) {
      if (!settings.reduced) lab.play();
    } else if (to === null) {
      await begin(scriptOf(DEFAULT), actsOf(DEFAULT));
      const greeting = firstRun ? await (await import("./first")).greet() : null;
      await words;
      if (begun === 1) first = greeting;
    } else {
      begun += 1;
      first = null;
      if (isLesson) await words;
      const opened = await openAddress(lab, to);
      if (typeof opened === "object") {
        lesson = opened;
        if (isLesson) return lab.play();
      }
      if (opened && to.startsWith("#/bug/") && !settings.reduced) lab.play();
      // A damaged link opens the first run, beside what is wrong with it.
      if (!lab.picture) await begin(scriptOf(DEFAULT), actsOf(DEFAULT));
    }
    await words;
    // Else the first question decides what time waits for.
    if (first === null) {
      lab.setQuestion(() => false);
      lab.wait("question", false);
    }
  };

  $effect(() => {
    const to = visit.link;
    untrack(() => { void enter(to); });
  });
  // Behind another page or a dialog it stands still, also if it begins there, and goes on afterwards.
  $effect(() => {
    const covered = !shown || asked !== null;
    if (lab.playing || !covered) untrack(() => lab.wait("page", covered));
  });
  // What the lab reads to follow a setting is its own affair, and not what these wait for.
  $effect(() => {
    const { reduced } = settings;
    untrack(() => lab.setReducedMotion(reduced));
  });
  $effect(() => {
    const { heartbeats } = settings;
    untrack(() => { lab.showHeartbeats = heartbeats; });
  });
  // An open dialog would leave nothing else to be touched, though the lab is not seen.
  $effect(() => { if (!shown) asked = null; });
  $effect(() => { document.title = t("page.title"); });
  $effect(() => () => lab.dispose());

  const tellOf = (picture: Picture) => narrator?.tellIn(picture, picture.moment?.told ?? []) ?? null;
  const textOf = (picture: Picture): string => tellOf(picture)?.text ?? "";
  const told = $derived(lab.picture ? tellOf(lab.picture) : null);
  // While it plays, sentences follow each other too fast for the light to follow them.
  const focus = $derived(!lab.playing && told ? lit ?? new Set(told.hosts) : undefined);
  const broken = $derived(lab.picture?.broken ?? []);
  // Who is sent a run that is broken looks for the cause. On a phone the diagram would hide what broke.
  $effect(() => {
    void lab.runs;
    untrack(() => { if (broken.length > 0 && !phone && !visit.link?.startsWith("#/lesson/")) diagram ||= "one"; });
  });

  const TAB_OF = { server: "server", client: "clients", flight: "message", way: "server" } as const;
  /** Tabs that stay when such a thing is selected. */
  const ABOUT: { [T in Tab]?: string } = { votes: "server", log: "server", checks: "flight", sessions: "client" };
  /** False if a tool took it. */
  const select = (selection: Selection): boolean => {
    if (palette?.aim(selection)) return false;
    lab.select(selection);
    if (selection && ABOUT[tab] !== selection.kind) tab = TAB_OF[selection.kind];
    return true;
  };
  const showTab = (to: Tab): void => {
    tab = to;
    open = true;
    sheet = Math.max(sheet, 1);
  };
  // Nothing hides that a task is done.
  $effect(() => { if (lesson && "lesson" in lesson && lesson.lesson.solved) sheet = 0; });
  const onshow: Show = (what) => {
    if (what !== "diagram") return showTab(what);
    diagram = "one";
    sheet = 0;
  };
  /** To where a request is written; to the choice of a client as long as there is one to be made. */
  const write = async (form?: Form): Promise<void> => {
    const proposes = form === "propose" || form === "prepare";
    showTab(proposes ? "server" : "clients");
    // The whole form, and what sends it.
    if (phone) sheet = 2;
    await tick();
    // The pane may be on its way still.
    await import("./Inspector.svelte");
    await tick();
    // Whoever was quicker than the menu does not want it any more.
    menu = null;
    const pane = document.getElementById("pane");
    if (form) pane?.querySelector<HTMLElement>(`[data-verb=${form}]`)?.click();
    pane?.querySelector("form")?.scrollIntoView({ block: "nearest" });
    const field = pane?.querySelector<HTMLInputElement>("[name=path], [name=proposal]");
    (field ?? pane?.querySelector("button"))?.focus();
    field?.select();
  };
  const openMenu = (target: NonNullable<Selection>, x: number, y: number): void => {
    if (!palette?.aim(target)) menu = { target, x, y };
  };
  const menuOfSelection = (): void => {
    const { selection } = lab;
    if (!selection) return;
    const host = selection.kind === "server" ? serverHost(selection.sid) : selection.kind === "client" ? selection.host : null;
    const piece = host ? document.querySelector(`[data-host="${host}"]`) : document.querySelector(".board");
    const box = piece?.getBoundingClientRect();
    openMenu(selection, box?.right ?? 0, box?.top ?? 0);
  };

  const page = {
    select,
    showTab,
    write: (form?: Form) => void write(form),
    menu: menuOfSelection,
    diagram: () => { diagram = diagram ? "" : "one"; },
    help: () => { asked = "help"; },
    share: () => { asked = "share"; },
    repeat: (text?: string) => narration?.repeat(text),
    leave: () => {
      menu = null;
      // What had the focus goes away with the drawer.
      const inside = drawer && document.activeElement?.closest(".inspector");
      open = false;
      if (inside) document.querySelector<HTMLElement>(".details")?.focus();
      palette?.leave();
    },
  };
</script>

{#snippet greeting()}
  {#if first}
    <first.Card
      {lab} minute={first.minute} covered={phone && sheet > 0} onuncover={() => { sheet = 0; }}
      onbegin={begin} onbuild={toRuns} onclose={greeted}
    />
  {/if}
{/snippet}

<svelte:window bind:innerWidth={width} onkeydown={(event) => { if (shown) hands?.press(event, settings.letters); }} />

<div class="app" class:wide={!phone && !drawer}>
  <div class="bar"><TopBar {settings} onask={(what) => { asked = what; }}>{#if hands}<hands.Crumb {lab} />{/if}</TopBar></div>

  <main class="middle">
    <h1 class="aside">{t("page.heading")}</h1>
    {#if lesson?.run === lab.runs}
      {#await import("../lesson/Rail.svelte") then { default: Rail }}
        <Rail
          {lab} open={lesson} onclose={leaveLesson} {onshow}
          ontab={(to) => { tab = to; sheet = 0; }} onlight={(hosts) => { lit = hosts; }}
        />
      {/await}
    {/if}
    {#if lab.bugs.length > 0}
      {#await import("../bugs/BugBar.svelte") then { default: BugBar }}<BugBar bugs={lab.bugs} {oncompare} />{/await}
    {/if}
    <div class="board" class:broken={broken.length > 0} data-tool={palette?.tool}>
      {#if lab.journal}
        {#await import("./Stopped.svelte") then { default: Stopped }}<Stopped {lab} />{/await}
      {:else if lab.status === "failed"}
        <div class="blank" role="alert">
          <h2>{t("load.failed")}</h2>
          <p>{lab.failure}</p>
          <p class="muted">{t("load.try")}</p>
        </div>
      {:else if lab.picture}
        <Stage
          picture={lab.picture} selection={lab.selection} onselect={select} onmenu={openMenu} ondrag={(what) => palette?.dragged(what)}
          reduced={settings.reduced} {focus} corner={drawer ? open ? 56 : 124 : 0}
        />
      {:else}
        <div class="blank" role="status">
          <p>{t("load.core", { kb: Math.round(lab.loading.loaded / 1024) })}</p>
        </div>
      {/if}
      {#if broken.length > 0}
        {#await import("./Broken.svelte") then { default: Broken }}<Broken {broken} {lab} {onshow} />{/await}
      {/if}
      {#if drawer}
        <button
          class="button details" aria-expanded={open} aria-label={t("drawer.details")}
          onclick={() => { open = !open; }}
        >
          <Drawing path={FIRST_ICONS[open ? "close" : "list"]} size={16} bold={!open} />{#if !open}{t("drawer.details")}{/if}
        </button>
      {/if}
    </div>
    {#if lab.problem}
      {#await import("./Problem.svelte") then { default: Problem }}<Problem {lab} problem={lab.problem} />{/await}
    {/if}
    <div class="telling">
      {#if narrator}<narrator.Narration {lab} text={told?.text ?? ""} bind:this={narration} />{/if}
      {#if hands}<hands.Hint {lab} palette={hands.palette} />{/if}
    </div>
    {#if phone || drawer}{@render greeting()}{/if}
    <div class="hands">
      {#if hands}<hands.Faults {lab} palette={hands.palette} onwrite={() => page.write()} />{/if}
    </div>
    {#if diagram}
      {#await import("../diagram").then(({ spaceTime }) => spaceTime) then SpaceTime}<SpaceTime {lab} row={phone ? 48 : 34} bind:view={diagram} onselect={select} />{/await}
    {/if}
  </main>

  {#if !drawer || open}
    <aside class="inspector" class:drawer data-sheet={phone ? sheet : undefined} aria-label={t("tab.title")}>
      {#await import("./Inspector.svelte") then { default: Inspector }}
        <Inspector {lab} {phone} {onshow} bind:tab bind:height={sheet} />
      {/await}
      {#if !phone && !drawer}{@render greeting()}{/if}
    </aside>
  {/if}

  <div class="foot">{#if hands}<hands.Transport {lab} bind:diagram />{#if lab.status === "ready"}<hands.Keep {lab} /><hands.Drop {lab} {onopened} />{/if}{/if}</div>
</div>

{#if menu || asked}
  {#await import("./Over.svelte") then { default: Over }}
    <Over
      {lab} {settings} {menu} {asked} onbegin={begin} onruns={toRuns} {onclose} {oncompare}
      {onopened} onleave={() => { menu = null; }} ondo={(what) => void palette?.do(what)}
    />
  {/await}
{/if}

<style>
  .app {
    position: relative;
    display: grid;
    grid-template: 3.5rem minmax(0, 1fr) 7.375rem / minmax(0, 1fr);
    height: 100dvh;
    overflow: hidden;
  }

  .app.wide {
    grid-template-columns: minmax(0, 1fr) 21.75rem;
  }

  .app.wide:has(:global([data-widened])) {
    grid-template-columns: minmax(0, 1fr) min(58rem, 58vw);
  }

  .bar,
  .foot {
    grid-column: 1 / -1;
    min-width: 0;
  }

  .foot {
    grid-row: 3;
    background: var(--surface);
  }

  .middle {
    display: flex;
    flex-direction: column;
    grid-row: 2;
    min-width: 0;
    min-height: 0;
    padding: 12px 12px 4px;
  }

  .board {
    position: relative;
    flex: 1;
    min-height: 160px;
    border: 1px solid var(--hair);
    border-radius: var(--r-xl);
    background: var(--board);
    overflow: hidden;
  }

  /* Nothing lies under the drawer: the stage takes the place beside it. */
  .app:has(> .drawer) .middle {
    margin-inline-end: 22.5rem;
  }

  /* Their places are kept until they are there. Here two lines, and one for a tool that waits: what lies below never moves. */
  .telling {
    display: flex;
    flex: none;
    flex-direction: column;
    height: 5rem;
  }

  .hands {
    flex: none;
    container-type: inline-size;
    min-height: 46px;
  }

  .board[data-tool] {
    cursor: crosshair;
  }

  .board.broken {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    border: 4px solid var(--danger);
  }

  .blank {
    display: grid;
    place-content: center;
    gap: 8px;
    height: 100%;
    padding: 24px;
    text-align: center;
  }

  .details {
    position: absolute;
    inset: 10px 10px auto auto;
  }

  .inspector {
    display: flex;
    flex-direction: column;
    grid-row: 2;
    grid-column: 2;
    min-height: 0;
    border-inline-start: 1px solid var(--hair);
    background: var(--surface);
  }

  .inspector.drawer {
    position: absolute;
    z-index: 10;
    grid-area: 2 / 1 / 3 / -1;
    inset: 0 0 0 auto;
    width: 22.5rem;
  }

  @media (width < 80em) {
    .app {
      grid-template-rows: 3.5rem minmax(0, 1fr) 6.5rem;
    }

    .telling {
      height: 4.75rem;
    }
  }

  @media (width < 45em) {
    .app {
      grid-template: 3.25rem minmax(0, 1fr) auto auto / minmax(0, 1fr);
    }

    .middle {
      padding: 0;
    }

    .board {
      border-width: 0 0 1px;
      border-radius: 0;
    }

    .telling {
      height: 6.875rem;
      padding-bottom: 6px;
    }

    /* There is room for one of the two. */
    .middle:has(> :global(.diagram)) > .board {
      display: none;
    }

    .middle > :global(.diagram) {
      flex: 1;
      order: -1;
      margin: 0;
      border-width: 0 0 1px;
      border-radius: 0;
    }

    /* What is on the lower edge stays there. */
    .hands {
      display: grid;
      align-content: end;
      min-height: 116px;
    }

    /* Two branches need the place of the acts, and have sentences of their own. */
    .middle:has(> :global(.diagram.comparing)) > .hands,
    .middle:has(> :global(.diagram.comparing)) :global(.narration) {
      display: none;
    }

    .app .middle:has(> :global(.diagram.comparing)) > .telling {
      height: auto;
      padding: 0;
    }

    /* The card of the first minute has its own acts, and lies where the others are. So the stage keeps its size,
       whatever the card says and whether it is there or not. */
    .middle:has(> :global(.place)) > .hands {
      min-height: 10.5rem;
    }

    .middle > :global(.place:not([hidden]):has(> .first:not([hidden]))) {
      display: grid;
      min-height: 10.5rem;
      margin: 0;
    }

    .middle > :global(.place > .first) {
      align-content: start;
    }

    .middle:has(> :global(.place:not([hidden]) > .first:not([hidden]))) > .hands {
      display: none;
    }

    /* Who reads in the sheet has its acts there, and needs the place for the stage. */
    .app:has(> [data-sheet="1"]) .hands {
      min-height: 0;
    }

    .app:has(> [data-sheet="1"]) .telling {
      height: 5.25rem;
    }

    .app:has(> [data-sheet="1"]) .hands > :global(.faults) {
      display: none;
    }

    .inspector {
      grid-row: 4;
      grid-column: 1;
      height: 5.25rem;
      border-top: 1.5px solid var(--line);
      border-inline-start: 0;
      border-radius: var(--r-xl) var(--r-xl) 0 0;
    }

    .inspector[data-sheet="1"] {
      height: min(18.75rem, 36dvh);
    }

    .inspector[data-sheet="2"] {
      position: absolute;
      z-index: 10;
      grid-row: 2 / -1;
      inset: 0;
      height: auto;
    }
  }

  /* On a short phone the sheet is above time, and the first card takes its place, too. So nothing moves when the card is
     closed, and one can go on in time beside an open sheet. */
  @media (width < 45em) and (height < 43.75em) {
    .board {
      min-height: 156px;
    }

    /* Four lines, unless the card needs more. */
    .telling {
      flex: 0 1 auto;
      height: 5.5rem;
      padding-bottom: 0;
    }

    .foot {
      grid-row: 4;
    }

    .inspector {
      grid-row: 3;
    }

    .app:has(:global(.middle > .place:not([hidden]) > .first:not([hidden]))) > .inspector[data-sheet="0"] {
      display: none;
    }

    .middle > :global(.place:not([hidden]):has(> .first:not([hidden]))) {
      min-height: calc(116px + 5.25rem);
    }

    .inspector[data-sheet="1"] {
      position: absolute;
      z-index: 10;
      grid-row: 2 / 4;
      inset: auto 0 0;
      height: 50dvh;
    }
  }

  /* So low that the parts would take each other's place: the page scrolls instead. */
  @media (width < 45em) and (height < 35em) {
    .app {
      grid-template-rows: 3.25rem auto auto auto;
      height: auto;
      overflow: visible;
    }

    .board {
      flex: none;
      height: 17.5rem;
    }

    .inspector,
    .inspector[data-sheet="1"],
    .inspector[data-sheet="2"] {
      position: static;
      grid-row: 4;
      height: auto;
    }

    .inspector[data-sheet="0"] {
      height: 5.25rem;
      overflow: hidden;
    }
  }

  /* What broke and the diagram both need room. The stage keeps enough to be read; its pieces have the acts in their menus. */
  @media (width >= 45em) and (32.5em <= height < 62em) {
    .middle:has(> :global(.diagram)) > .broken {
      min-height: min(15.5rem, 33dvh);
    }

    /* The drawer says what broke. */
    .app:has(> .drawer :global(.break)) .board.broken {
      min-height: 160px;
    }

    .middle:has(> :global(.comparing)) > .telling,
    .middle:has(> :global(.diagram)) > .broken ~ .telling {
      height: auto;
      min-height: 3.4rem;
    }

    .middle:has(> :global(.diagram)) > .broken ~ .hands {
      min-height: 0;
    }

    .middle:has(> :global(.diagram)) > .broken ~ .hands > :global(.faults) {
      display: none;
    }
  }

  /* A phone on its side. */
  @media (width >= 45em) and (height < 32.5em) {
    .app {
      grid-template-rows: 3rem minmax(0, 1fr) auto;
    }

    .middle {
      padding: 6px 10px 0;
    }

    .board {
      min-height: 0;
    }
  }
</style>
