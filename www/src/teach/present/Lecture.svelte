<!-- Presents a playlist. Position 0 is the title slide, and the items follow. -->
<script lang="ts">
  import { onDestroy, onMount, untrack } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import { type Place, type Progress, setPresentation } from "../../course/lesson/lecture-context";
  import { readText, writeText } from "../../engine/model/storage/browser-storage";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import Dialog from "../../ui/Dialog.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import type { MenuItem } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import SettingsMenu from "../../ui/SettingsMenu.svelte";
  import { isComposing } from "../../ui/input-method";
  import ChangedSteps from "../playlist/ChangedSteps.svelte";
  import { createDraft, editorAddress, keepAsDraft } from "../playlist/drafts";
  import ItemPlayer from "../playlist/ItemPlayer.svelte";
  import { itemAddress, itemTitle, playlistTitle } from "../playlist/items";
  import JoinByQrCode from "../playlist/JoinByQrCode.svelte";
  import { findPlaylists, type Playlist } from "../playlist/playlist-format";
  import { keepFitting } from "./shrink-to-fit";
  import { type NotesWindow, openNotesWindow } from "./speaker-notes-window";
  import { parsePosition, type Position, savePosition } from "./saved-position";

  type Props = {
    settings: Settings;
    playlist: Playlist;
    scenarios: readonly Article[];
    /** Skips the title slide, and opens the first item at this lesson step. */
    step: string | undefined;
  };
  let { settings, playlist, scenarios, step }: Props = $props();

  const NEXT_KEYS = ["PageDown", " ", "ArrowRight"];
  const BACK_KEYS = ["PageUp", "ArrowLeft"];
  const TEXT_KEY = "zablab.lecture.text";
  const RULES_KEY = "zablab.lecture.rules";

  const { items } = $derived(playlist);
  const { hash } = window.location;
  const projector = new MediaQuery("(min-width: 45em) and (min-height: 36em)");
  const first: Position =
    parsePosition(window.history.state) ??
    untrack(() => (step === undefined ? { at: 0 } : { at: 1, place: { step, answers: [] } }));

  /** Where the current player was opened. Each new value creates a new player. */
  let opened = $state.raw<Position & { atEnd?: boolean }>(first);
  let progress = $state.raw<Progress>();
  let isJoining = $state(first.isJoining === true);
  let player = $state<ItemPlayer>();
  /** The link of the run on which the lecturer tries something else. */
  let trial = $state.raw<Promise<string | undefined> | null>(null);
  let sandbox = $state<{ toggle(): void }>();
  let showsText = $state(readText("browser", TEXT_KEY) !== "false");
  let showsRules = $state(readText("browser", RULES_KEY) === "true");
  let isPopupBlocked = $state(false);
  let page: HTMLElement;
  let windowHeight = $state(0);
  let language = currentLanguage();
  let notes: NotesWindow | null = null;

  let isClosed = false;
  onDestroy(() => (isClosed = true));

  const { at } = $derived(opened);
  const item = $derived(items[at - 1]);
  const address = $derived(item && itemAddress(item));
  const lab = $derived(player?.currentLab());
  const runs = $derived(lab?.runs);

  setPresentation({
    get start() {
      return opened.place;
    },
    get isProjected() {
      return projector.current;
    },
    get showsText() {
      return showsText;
    },
    get showsRules() {
      return showsRules;
    },
    report: (reported) => (progress = reported),
  });

  const itemEntries = $derived(
    items.map((one, index): MenuItem => ({
      label: `${index + 1}. ${itemTitle(one, scenarios)}`,
      checked: index + 1 === at,
      onselect: () => go(index + 1),
    })),
  );
  const stepEntries = $derived(
    (progress?.outline ?? []).map(({ step, answers, title }, index): MenuItem => ({
      label: `${index + 1}. ${title}`,
      checked: step === progress?.place.step,
      onselect: () => go(at, { place: { step, answers } }),
    })),
  );
  const commands = $derived.by(() => {
    const list: MenuItem[] = [{ label: t("notes.title"), key: "N", onselect: showNotes }];
    if (progress?.isPlaying)
      list.push({ label: t("lecture.pause"), key: "P", onselect: () => lab?.player.toggle() });
    if (progress?.replay)
      list.push({ label: t("lecture.replay"), key: "R", onselect: progress.replay });

    if (projector.current) {
      list.push(
        {
          label: t(showsText ? "lecture.hideText" : "lecture.showText"),
          key: "T",
          onselect: toggleText,
        },
        {
          label: t(showsRules ? "lecture.hideRule" : "lecture.showRule"),
          key: "C",
          onselect: toggleRules,
        },
      );
    }

    if (address) list.push({ label: t("lecture.join"), key: "J", onselect: toggleJoining });

    list.push(
      {
        label: t("lecture.fullScreen"),
        key: "F",
        onselect: () => setFullScreen(document.fullscreenElement === null),
      },
      {
        label: t("playlist.copy"),
        onselect: () => (window.location.hash = editorAddress(createDraft(playlist))),
      },
    );
    return list;
  });

  function toggleText(): void {
    showsText = !showsText;
    writeText("browser", TEXT_KEY, String(showsText));
  }

  function toggleRules(): void {
    showsRules = !showsRules;
    writeText("browser", RULES_KEY, String(showsRules));
  }

  function toggleJoining(): void {
    isJoining = !isJoining;
    trial = null;
  }

  function showNotes(): void {
    if (notes) return notes.focus();
    notes = openNotesWindow(
      t("notes.title"),
      { current: () => ({ playlist, at, progress }), scenarios, onmove: (by) => void move(by) },
      { onkeydown: onkeydowncapture, onclose: () => (notes = null) },
    );
    isPopupBlocked = notes === null;
  }

  function go(to: number, start: { place?: Place; atEnd?: boolean } = {}): void {
    opened = { at: to, ...start };
    progress = undefined;
    trial = null;
    isJoining = item?.join === true && address !== undefined && !start.place && !start.atEnd;
  }

  async function move(by: 1 | -1): Promise<void> {
    if (trial !== null) return void (trial = null);
    if (isJoining) {
      isJoining = false;
      if (by > 0 || !item?.join) return;
    }
    const from = opened;
    const hasMoved = await (by > 0 ? player?.next() : player?.back());
    if (hasMoved || isClosed) return;
    if (opened === from && at + by >= 0 && at + by <= items.length + 1)
      go(at + by, { atEnd: by < 0 });
  }

  /** The slide is hidden at once, because a selection on it would not be part of the copy. */
  function leaveScript(): void {
    trial = lab?.queries.exportAs("zlab").then((file) => file?.text) ?? null;
  }

  /** The remote's keys work wherever the focus is. Enter activates the focused control. */
  function onkeydowncapture(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, repeat } = event;
    const isIn = (selector: string): boolean =>
      target instanceof Element && target.closest(selector) !== null;
    if (altKey || ctrlKey || metaKey || isComposing(event)) return;

    // A selected piece has letter shortcuts of its own.
    const hasLetters = settings.letters && trial === null && !lab?.selection;
    const command = hasLetters && commands.find((one) => one.key === key.toUpperCase());
    if (!command && !NEXT_KEYS.includes(key) && !BACK_KEYS.includes(key)) return;

    if (isIn("dialog, [role=dialog], [role=menu]")) return;
    const isPageKey = key.startsWith("Page");
    if (!isPageKey && isIn("input, textarea, select")) return;
    const usesArrows = isIn(
      ":is([role=tab], [data-answer]):focus-visible, [data-sweep] [role=slider]",
    );
    if (key.startsWith("Arrow") && (trial !== null || usesArrows)) return;

    event.preventDefault();
    event.stopPropagation();
    if (repeat) return;
    if (command) command.onselect?.();
    else if (trial !== null && !isPageKey) sandbox?.toggle();
    else void move(NEXT_KEYS.includes(key) ? 1 : -1);
  }

  /** The browser refuses without a recent click, and in some frames. */
  function setFullScreen(on: boolean): void {
    if (!document.fullscreenEnabled || on === (document.fullscreenElement !== null)) return;
    const change = on ? document.documentElement.requestFullscreen() : document.exitFullscreen();
    change.catch(() => undefined);
  }

  function exit(): void {
    const [load] = performance.getEntriesByType("navigation");
    const startUrl = window.zablabFile?.startUrl ?? load?.name;
    if (startUrl !== window.location.href) return window.history.back();
    // The Teach page would otherwise have no way back to a saved lecture.
    if (findPlaylists(hash).values.length > 0) keepAsDraft(playlist);
    window.location.hash = "#/learn/teach";
  }

  $effect(() => {
    const position = { at, place: progress?.place ?? opened.place, isJoining };
    // The history entry changes shortly before the lecture is removed.
    if (window.location.hash === hash) savePosition(position);
  });

  // A player keeps the wording that it has opened with, but a ready lecture follows the language.
  $effect(() => {
    if (currentLanguage() === language) return;
    language = currentLanguage();
    untrack(() => {
      if (item?.is === "lesson" && item.steps && progress) go(at, { place: progress.place });
    });
  });

  // A player resets the title when it closes.
  $effect(() => {
    void [opened, trial];
    document.title = `${playlistTitle(playlist)} · Zablab`;
  });

  $effect.pre(() => {
    if (!projector.current) return;
    const { dataset } = document.documentElement;
    dataset["lecture"] = "";
    return () => delete dataset["lecture"];
  });

  $effect(() => {
    void [opened, runs, trial, showsText, showsRules, windowHeight];
    return projector.current ? keepFitting(page) : undefined;
  });

  onMount(() => {
    if (navigator.userActivation?.isActive) setFullScreen(true);
    return () => {
      setFullScreen(false);
      notes?.close();
    };
  });
</script>

<svelte:window
  bind:innerHeight={windowHeight}
  {onkeydowncapture}
  onpagehide={() => notes?.close()}
/>

{#snippet jumpMenu(name: "items" | "steps", entries: MenuItem[], number: number)}
  {const label = $derived(t(`lecture.${name}`, { place: `${number}/${entries.length}` }))}
  <Menu {label} align="end" items={entries}>{#snippet trigger()}{label}{/snippet}</Menu>
{/snippet}

<div class={["playlist-page lecture", { brief: !showsText }]} data-at={at} bind:this={page}>
  <header>
    <h1 dir="auto">
      {item && item.is !== "slide" ? itemTitle(item, scenarios) : playlistTitle(playlist)}
    </h1>
    {#if trial !== null}
      <button class="button primary" onclick={() => (trial = null)}>{t("lecture.return")}</button>
    {:else if lab?.stepPicture && !lab.futureHidden && !isJoining}
      <button class="button quiet" onclick={leaveScript}>
        <Icon name="branch" size={16} /><span class="playlist-wide">{t("lecture.tryIt")}</span>
      </button>
    {/if}
    {#if stepEntries.length > 1}
      {@render jumpMenu("steps", stepEntries, stepEntries.findIndex(({ checked }) => checked) + 1)}
    {/if}
    {@render jumpMenu("items", itemEntries, Math.min(at, items.length))}
    <button class="button quiet icon" aria-label={t("lecture.back")} onclick={() => move(-1)}>
      <Icon name="back" />
    </button>
    <button class="button quiet icon" aria-label={t("lecture.next")} onclick={() => move(1)}>
      <Icon name="forward" />
    </button>
    <Menu label={t("lecture.tools")} class="button quiet icon" align="end" items={commands}>
      {#snippet trigger()}<Icon name="more" />{/snippet}
    </Menu>
    <SettingsMenu {settings} />
    <button
      class="button quiet icon"
      aria-label={t("lecture.exit")}
      title={t("lecture.exit")}
      onclick={exit}
    >
      <Icon name="close" size={16} />
    </button>
  </header>
  <main hidden={trial !== null || isJoining}>
    {#if item}
      {#if item.text && item.is !== "slide" && item.is !== "question"}
        <p class="playlist-note" dir="auto">{item.text}</p>
      {/if}
      {#key opened}
        <ItemPlayer
          bind:this={player}
          {settings}
          {item}
          atEnd={opened.atEnd === true}
          onnext={() => go(at + 1)}
        >
          {#snippet onward()}
            <button class="button large primary" data-onward onclick={() => go(at + 1)}>
              {t("playlist.next")}<Icon name="forward" size={16} />
            </button>
          {/snippet}
        </ItemPlayer>
      {/key}
    {:else if at === 0}
      <div class="playlist-slide">
        <h2 dir="auto">{playlistTitle(playlist)}</h2>
        <small class="muted">{t("lecture.keys")}</small>
        <div class="playlist-row">
          <button class="button large primary" onclick={() => go(1)}>{t("lecture.start")}</button>
          <button class="button large" onclick={showNotes}>{t("notes.title")}</button>
        </div>
        <ChangedSteps lecture={playlist} />
      </div>
    {:else}
      <div class="playlist-slide">
        <h2>{t("lecture.end")}</h2>
        <button class="button large" onclick={exit}>{t("lecture.exit")}</button>
      </div>
    {/if}
  </main>
  {#if trial !== null}
    {const link = $derived(trial)}
    <main>
      <Lazy load={() => import("./TryIt.svelte")}>
        {#snippet children({ default: TryIt })}
          <TryIt bind:this={sandbox} {settings} {link} onfail={() => (trial = null)} />
        {/snippet}
      </Lazy>
    </main>
  {:else if isJoining && item && address}
    <main>
      <div class="slide" data-join>
        <h2>{t("lecture.join.title")}</h2>
        <p dir="auto"><b>{itemTitle(item, scenarios)}</b></p>
        <JoinByQrCode hash={address} />
      </div>
    </main>
  {/if}
</div>
{#if isPopupBlocked}
  <Dialog title={t("notes.title")} onclose={() => (isPopupBlocked = false)}>
    <p>{t("notes.blocked")}</p>
  </Dialog>
{/if}
