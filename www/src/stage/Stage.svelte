<!-- The stage: draws a picture as server cards, clients and messages, and fills its parent. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { Host, MessageFrame } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import { serverHost } from "../model/hosts";
  import type { Picture, Selection } from "../model/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Box, Point } from "../pieces/marks";
  import type { Anchor } from "../ui/views";
  import { remInPixels } from "../ui/viewport.svelte";
  import { backdrop, outline } from "./backdrop";
  import { Cache, deduplicator } from "./cache";
  import type { Dragged } from "./drag";
  import type DragLayerComponent from "./DragLayer.svelte";
  import { grown } from "./geometry";
  import { boxOf, hitTest, isSame, type Hit } from "./hit";
  import { keyItem } from "./key";
  import { loadedSiteSupport } from "./load-sites.svelte";
  import { loadTooltips } from "./load-tooltips";
  import MessageLayer from "./MessageLayer.svelte";
  import { boxAt, placeMessages, traveledBy } from "./messages";
  import { accessibleLinkName, hostName } from "./names";
  import { buildScene, progressText, type Item, type SceneOptions } from "./scene";
  import { statusForms } from "./status";
  import { followSteps } from "./steps.svelte";

  type Props = {
    picture: Picture;
    selection: Selection;
    /** Returns false if a pending action consumed the selection. */
    onselect: (selection: Selection) => unknown;
    /** Reports where the selection is on the screen. */
    onanchor?: ((anchor: Anchor | null) => void) | undefined;
    /** Called on a right click, and on Enter for the current selection. */
    onmenu?: ((selection: NonNullable<Selection>) => void) | undefined;
    onlog?: ((sid: number) => void) | undefined;
    ondrag?: ((dragged: Dragged) => void) | undefined;
    /** The hosts to highlight. */
    focus?: ReadonlySet<Host> | undefined;
    /** Whether to avoid animation. */
    reduced: boolean;
    /** The znode whose value the cards show. */
    path?: string | null;
    truncated?: SceneOptions["truncated"];
    overlay?: SceneOptions["overlay"];
    bugs?: SceneOptions["bugs"];
    /** Hides the tally and the comparison of votes, while a question is open. */
    asking?: boolean;
    present?: boolean;
    /** The width to keep free in the top left corner, in rem. */
    reserve?: number;
    /** The width that the key leaves free in the bottom right corner, in rem. */
    keyMargin?: number;
  };
  let {
    picture,
    selection,
    onselect,
    onanchor,
    onmenu,
    onlog,
    ondrag,
    focus,
    reduced,
    path = null,
    truncated,
    overlay,
    bugs,
    asking = false,
    present = false,
    reserve = 15,
    keyMargin = 0,
  }: Props = $props();

  /** Keeps the tooltips from competing with the first view for bandwidth. */
  const TOOLTIP_DELAY_MS = 500;
  const TOUCH_SLACK = 10;

  let root = $state.raw<HTMLElement>();
  let clientWidth = $state(0);
  let clientHeight = $state(0);
  /** The width of an element that is sized in rem. It changes whenever the root font size does. */
  let remProbe = $state(0);
  let Tooltips = $state.raw<Awaited<ReturnType<typeof loadTooltips>>>(null);

  $effect(() => {
    const timer = setTimeout(async () => (Tooltips = await loadTooltips()), TOOLTIP_DELAY_MS);
    return () => clearTimeout(timer);
  });

  // Every drag has a button too, so the stage works if this download fails.
  let DragLayer = $state.raw<typeof DragLayerComponent>();
  import("./DragLayer.svelte").then(
    (module) => (DragLayer = module.default),
    () => undefined,
  );

  const unit = $derived(remProbe ? remInPixels() / 16 : 1);

  const steps = followSteps(
    () => picture,
    () => overlay,
  );
  const { step, moving } = $derived(steps);

  // The parent computes some options again at every step.
  const keepOptions = deduplicator<SceneOptions>();
  const options = $derived(
    keepOptions({
      width: Math.round(clientWidth / unit),
      height: Math.round(clientHeight / unit),
      reserve: reserve * 16,
      present,
      selection,
      path,
      truncated,
      bugs,
      asking,
    }),
  );
  const scene = $derived.by(() => {
    const sites = step.faults?.sites ? loadedSiteSupport() : null;
    if (!options.width || !options.height || sites === undefined) return null;
    return buildScene(step, { ...options, sites: sites ?? undefined, overlay });
  });

  const keepers = new Cache<(item: Item) => Item>(64);
  const keepItem = (item: Item): Item => keepers.get(item.key, deduplicator)(item);
  const items = $derived(scene ? [...scene.hosts, ...scene.notes].map(keepItem) : []);
  /** Pixels per layout unit. */
  const scale = $derived(scene ? clientWidth / scene.layout.width : 1);
  const selectedId = $derived(selection?.kind === "flight" ? selection.id : null);
  const actor = $derived(step.moment?.narration[0]?.host);
  const focusKey = $derived([...(focus ?? [])].join());
  const highlighted = $derived(new Set(focusKey.split(",").filter(Boolean)));

  // Between steps, messages only glide, so that their forms do not flicker.
  const messages = $derived.by(() => {
    void [step, reduced && picture];
    const flights = untrack(() => picture.flights);
    return scene ? placeMessages(scene, flights, { selected: selectedId, focus: highlighted }) : [];
  });
  const symbolKey = $derived(scene && keepItem(keyItem(scene, messages, keyMargin * 16)));
  const messageBoxes = $derived(
    messages.map((placed) => ({
      id: placed.message.id,
      box: boxAt(placed, traveledBy(placed, picture.flights)),
    })),
  );

  function toViewport({ x, y, width, height }: Box): Anchor {
    const { left = 0, top = 0 } = root?.getBoundingClientRect() ?? {};
    return {
      x: left + x * scale,
      y: top + y * scale,
      width: width * scale,
      height: height * scale,
    };
  }

  function pointOf({ clientX, clientY }: { clientX: number; clientY: number }): Point {
    const { left = 0, top = 0 } = root?.getBoundingClientRect() ?? {};
    return { x: (clientX - left) / scale, y: (clientY - top) / scale };
  }

  const hitAt = (point: Point, slack = 0): Hit | null =>
    scene && hitTest(point, scene, messageBoxes, slack);

  const selectedBox = $derived(scene && boxOf(selection, scene, selectedId ? messageBoxes : []));
  $effect(() => {
    if (!onanchor) return;
    const anchor = selectedBox && {
      ...toViewport(grown(selectedBox, 6)),
      obstacles: [
        ...(scene?.hosts ?? []),
        ...(scene?.notes ?? []),
        ...messages.filter(({ message }) => message.id !== selectedId),
        ...(scene?.layout.reserved ?? []).map((box) => ({ box })),
      ].flatMap(({ box }) => (box === selectedBox ? [] : toViewport(box))),
    };
    untrack(() => onanchor(anchor));
  });

  /** The target of the last press. A message may have moved on by the time of the click. */
  let pressed: { hit: Hit | null; handled: boolean } = { hit: null, handled: false };

  function onpointerdown(event: PointerEvent): void {
    const touch = event.pointerType === "touch";
    const hit = hitAt(pointOf(event), touch ? TOUCH_SLACK : 0);
    // Selecting a message at once stops the playback, so that it can be dragged.
    const handled = !touch && event.button === 0 && hit?.selects?.kind === "flight";
    pressed = { hit, handled };
    if (handled && !isSame(hit?.selects, selection)) onselect(hit?.selects ?? null);
  }

  function onclick(event: MouseEvent): void {
    // A click without a pointer comes from the keyboard, and its button handles it.
    if (event.detail === 0 || pressed.handled) return;
    const target = pressed.hit?.selects ?? null;
    // The log fills the middle of a card, so the click that selects the card must not open it.
    const wasSelected = isSame(target, selection);
    const accepted = onselect(target) !== false;
    const onLog = /^(log|tile)/.test(pressed.hit?.topic ?? "") && scene?.layout.cardSize !== "mini";
    if (accepted && wasSelected && onLog && target?.kind === "server") onlog?.(target.sid);
  }

  function oncontextmenu(event: MouseEvent): void {
    const target = hitAt(pointOf(event))?.selects;
    if (!target || !onmenu) return;
    event.preventDefault();
    if (isSame(target, selection) || onselect(target) !== false) onmenu(target);
  }

  function activate(event: MouseEvent, target: NonNullable<Selection>): void {
    if (event.detail !== 0) return;
    if (isSame(target, selection) && onmenu) onmenu(target);
    else onselect(target);
  }

  /** Up and Down cycle through the messages of a host, and Enter opens the message's menu. */
  function onkeydown(event: KeyboardEvent, host: Host | undefined): void {
    const own = picture.flights
      .map(({ flight }) => flight)
      .filter(({ from, to }) => from === host || to === host);
    const index = own.findIndex(({ id }) => id === selectedId);
    const direction = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    const next = own.at((index < 0 ? Math.min(0, direction) : index + direction) % own.length);
    if (direction !== 0 && next) {
      event.preventDefault();
      event.stopPropagation();
      onselect({ kind: "flight", id: next.id });
    } else if (event.key === "Enter" && index >= 0 && selection && onmenu) {
      event.preventDefault();
      onmenu(selection);
    }
  }

  function grab(point: Point): MessageFrame | null | undefined {
    const hit = hitAt(point);
    const id = hit?.selects?.kind === "flight" ? hit.selects.id : null;
    return hit?.host
      ? undefined
      : (messages.find(({ message }) => message.id === id)?.message ?? null);
  }

  function nameOf({ host, name, nameSuffix = "", selects }: Item): string {
    if (name) return name;
    if (host) return hostName(host, step, path) + nameSuffix;
    if (selects?.kind !== "way") return t("stage.partition");
    return accessibleLinkName(selects.a, selects.b, step);
  }

  export function focusServer(sid: number): void {
    root?.querySelector<HTMLElement>(`[data-host="${serverHost(sid)}"]`)?.focus();
  }

  /** Describes all hosts, for screen readers. */
  export function describe(): string {
    return (scene?.hosts ?? []).map(nameOf).join(". ");
  }

  const ring = $derived(
    selection?.kind === "site"
      ? selectedBox && grown(selectedBox, -4)
      : scene?.hosts.find(({ selects }) => isSame(selects, selection))?.box,
  );
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<div
  class="stage"
  role="group"
  aria-label={t("stage.label")}
  data-cards={scene?.layout.cardSize}
  bind:this={root}
  bind:clientWidth
  bind:clientHeight
  {onpointerdown}
  {onclick}
  {oncontextmenu}
>
  <div class="probe" bind:clientWidth={remProbe}></div>
  {#if scene && root}
    {@const { layout, tally } = scene}
    <svg viewBox="0 0 {layout.width} {layout.height}" aria-hidden="true">
      <Marks marks={backdrop(scene, selection, highlighted, actor)} />
      {#if ring}
        {@const margin = layout.cardSize === "mini" ? 4 : 7}
        <path class="ring" data-export="skip" d={outline(grown(ring, margin), 13 + margin)} />
      {/if}
      {#each symbolKey ? [symbolKey, ...items] : items as { key, origin, marks } (key)}
        <g transform="translate({origin.x} {origin.y})" data-item={key}><Marks {marks} /></g>
      {/each}
    </svg>
    {#each items as item (item.key)}
      {@const { host, selects, box } = item}
      {#if selects}
        <button
          type="button"
          aria-label={nameOf(item)}
          aria-pressed={isSame(selects, selection)}
          data-host={host}
          data-site={selects.kind === "site" ? selects.name : undefined}
          data-partition={selects.kind === "partition" ? "" : undefined}
          style:left="{box.x * scale}px"
          style:top="{box.y * scale}px"
          style:width="{box.width * scale}px"
          style:height="{box.height * scale}px"
          onclick={(event) => activate(event, selects)}
          onkeydown={(event) => onkeydown(event, host)}
        ></button>
      {/if}
    {/each}
    <MessageLayer
      {messages}
      flights={picture.flights}
      {scale}
      selected={selectedId}
      {moving}
      {reduced}
    />
    <p class="visually-hidden" data-spoiler data-export="skip">
      {statusForms(step, bugs)[0]}. {progressText(step)}
    </p>
    {#if tally}
      {@const { have, need } = tally.progress}
      <p class="visually-hidden" data-export="skip">
        {tally.title}: {t("stage.tally.count", { have, need })}
      </p>
    {/if}
    {#if ondrag && DragLayer}<DragLayer {root} {layout} {pointOf} {grab} {ondrag} />{/if}
    {#if Tooltips}<Tooltips
        {root}
        {scene}
        picture={step}
        {path}
        {selection}
        {selectedBox}
        {toViewport}
        hitAt={(event) => hitAt(pointOf(event))}
      />{/if}
  {/if}
</div>

<style>
  .stage {
    position: relative;
    width: 100%;
    height: 100%;
    overflow: hidden;
    background: radial-gradient(circle, var(--hair) 1px, transparent 1.5px) 0 0 / 1.625rem 1.625rem
      var(--board);
    font-family: var(--font);
    font-variant-numeric: normal;
    text-rendering: geometricPrecision;
    -webkit-user-select: none;
    user-select: none;
  }

  :global([data-present]) .stage {
    background: var(--board);
  }

  .probe {
    position: absolute;
    width: 10rem;
  }

  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
    /* Not a layer of its own, which a browser without a GPU would blend in every frame. */
    contain: strict;
  }

  .ring {
    fill: none;
    stroke: var(--ring);
    stroke-width: 3;
  }

  button {
    position: absolute;
    padding: 0;
    border: 0;
    border-radius: 1rem;
    background: none;
    cursor: pointer;
  }

  button:focus-visible {
    outline: 3px dashed var(--ring);
    outline-offset: 2px;
  }

  @media (hover: hover) {
    button:hover:not([aria-pressed="true"], :focus-visible) {
      outline: 2px solid var(--line);
      outline-offset: 2px;
    }
  }
</style>
