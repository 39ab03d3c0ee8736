<!-- A stretch of one branch: a line for each host, time to the right, and every message as an arrow from its sending to its end.
     What is done to it by pointing can also be done by keys, on the table of the same events and on the axis of time. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { MessageFrame, MessageId, Host } from "../core/types";
  import type { Fold } from "../model/api";
  import type { Order, Point } from "../model/causality";
  import type { Times } from "../model/compare";
  import type { BranchRecord, Life } from "../model/record";
  import { type Arrow, spanOf } from "../model/span";
  import { lastNotAfterBy } from "../model/story";
  import { timeText } from "../panes/words";
  import { band } from "../pieces/band";
  import { familyOf } from "../pieces/datagrams";
  import Marks from "../pieces/Marks.svelte";
  import { familyInk, token } from "../pieces/token";
  import Density from "./Density.svelte";
  import Signs from "./Signs.svelte";
  import { spread } from "./places";

  let { course, rows, height, scale, left, width = $bindable(0), seen, now, heartbeats, chosen = null, clear = null, shows = () => true, order = null, folds = [], marked = null, fork = null, echo = false, onmove, onzoom, onpick }: {
    /** Another object whenever the record has changed. */
    course: { record: BranchRecord; times: Times };
    /** The height of each host's line, and of all of them. */
    rows: ReadonlyMap<Host, number>;
    height: number;
    /** Pixels of a story millisecond, and the story time at the left edge. */
    scale: number;
    left: number;
    width?: number;
    /** The end of what the reader knows. */
    seen: number;
    /** The present moment; `echo` if it is the one of another branch. */
    now: number;
    echo?: boolean;
    heartbeats: boolean;
    chosen?: MessageId | null;
    /** The messages that stay clear while the others fade. */
    clear?: ReadonlySet<MessageId> | null;
    /** Which messages are drawn. */
    shows?: (flight: MessageFrame) => boolean;
    /** Two steps, the earlier one first, and the messages by which the later one knows of it; none if it does not. */
    order?: { order: Order; way: readonly Life[]; ends: readonly [Point, Point] } | null;
    folds?: readonly Fold[];
    /** A moment that is pointed out, with its time. */
    marked?: { story: number; at_us: number } | null;
    /** Where another branch begins or began. */
    fork?: number | null | undefined;
    /** Somebody draws time to another left edge. */
    onmove: (left: number) => void;
    /** Nearer, or farther away. */
    onzoom: (by: 1 | -1) => void;
    /** Somebody chooses a message, or only a moment. */
    onpick: (arrow: Arrow | null, story: number, shift: boolean) => void;
  } = $props();

  /** So much more than fits is drawn at once, in pixels: in between everything only moves. */
  const AHEAD = 400;
  const STRIDES = 32;
  /** Times that are written are so far apart. */
  const APART = 92;
  /** At fewer pixels of a story millisecond arrows would hide each other. */
  const FAR = 0.05;
  /** So much of the wheel is one step of the zoom. */
  const NOTCH = 60;
  const TOKEN = 9;
  /** A pointer that moves less is still. */
  const STILL = 4;

  const far = $derived(scale < FAR);
  /** In whole strides, so that the same stretch stays drawn while time goes on. */
  const stride = $derived(AHEAD / scale);
  const from = $derived(Math.floor(left / stride) * stride);
  const to = $derived(from + width / scale + 2 * stride);
  const span = $derived(width > 0 ? spanOf(course.record, course.times, from, to, heartbeats, far) : null);
  const arrows = $derived((span?.arrows ?? []).filter(({ flight }) => shows(flight)));
  /** How many of one step go the same way: they lie on each other, the last one on top. */
  const wayOf = ({ flight, sent }: Arrow): string => `${flight.from} ${flight.to} ${sent}`;
  const alike = $derived.by(() => {
    const ways = new Map<string, { top: Arrow; under: number }>();
    for (const arrow of arrows) ways.set(wayOf(arrow), { top: arrow, under: (ways.get(wayOf(arrow))?.under ?? -1) + 1 });
    return ways;
  });
  const under = (arrow: Arrow): number => {
    const way = alike.get(wayOf(arrow));
    return way?.top === arrow ? way.under : 0;
  };
  /** What places are counted from. It seldom changes, so a stride leaves the arrows alone that were there. */
  const origin = $derived(Math.floor(left / (STRIDES * stride)) * STRIDES * stride);
  const xOf = (story: number): number => (story - origin) * scale;
  const yOf = (host: Host): number => rows.get(host) ?? 0;
  const shift = $derived(Math.round((origin - left) * scale));

  /** Of moments at the same time the last one; none that was not seen. */
  const known = $derived(lastNotAfterBy(span?.moments ?? [], seen, ({ story }) => story));
  const told = $derived((span?.moments ?? []).filter(({ at_us }, index, all) => index <= known && all[index + 1]?.at_us !== at_us));
  const isFree = ({ story, at_us }: { story: number; at_us: number }): boolean =>
    !marked || (at_us !== marked.at_us && Math.abs(story - marked.story) * scale > APART);
  const labels = $derived([...(marked ? [marked] : []), ...spread(told, ({ story }) => story * scale, APART).filter(isFree)]);
  const silences = $derived(far ? [] : folds.filter(({ story }) => story > from && story < to));
  const isFaint = ({ flight }: Arrow): boolean => clear !== null && flight.id !== chosen && !clear.has(flight.id);
  /** Along the lines and the messages, as the news went. */
  const news = $derived.by(() => {
    if (!order || order.order === "concurrent" || order.order === "together") return null;
    const steps = order.way.flatMap(({ flight, sent, end }): Point[] => [{ host: flight.from, position: sent }, { host: flight.to, position: end ?? sent }]);
    return `M${[order.ends[0], ...steps, order.ends[1]].map(({ host, position }) => `${xOf(course.times.at(position))} ${yOf(host)}`).join("L")}`;
  });
  /** What is lost ends between the lines. */
  const tip = (arrow: Arrow): { x: number; y: number } => {
    const [a, b] = [yOf(arrow.flight.from), yOf(arrow.flight.to)];
    return { x: xOf(arrow.to), y: arrow.lost ? a + (b - a) * 0.55 : b };
  };

  let held: { x: number; left: number; moved: boolean } | null = null;
  const grab = (event: PointerEvent): void => {
    if (event.button === 0) held = { x: event.clientX, left, moved: false };
  };
  const drag = (event: PointerEvent): void => {
    if (!held) return;
    const by = event.clientX - held.x;
    if (!held.moved && Math.abs(by) < STILL) return;
    if (!held.moved) (event.currentTarget as Element).setPointerCapture(event.pointerId);
    held.moved = true;
    onmove(held.left - by / scale);
  };
  const drop = (event: PointerEvent): void => {
    const before = held;
    held = null;
    if (!before || before.moved) return;
    const target = event.target instanceof Element ? event.target : null;
    const id = target?.closest<SVGElement>("[data-flight]")?.dataset["flight"];
    const sign = target?.closest<SVGElement>("[data-story]")?.dataset["story"];
    const x = event.clientX - (event.currentTarget as Element).getBoundingClientRect().left;
    onpick(arrows.find(({ flight }) => flight.id === id) ?? null, sign === undefined ? left + x / scale : Number(sign), event.shiftKey);
  };
  let rolled = 0;
  const roll = (event: WheelEvent): void => {
    event.preventDefault();
    const { deltaX, deltaY } = event;
    if (Math.abs(deltaX) > Math.abs(deltaY) || event.shiftKey) return onmove(left + (deltaX + deltaY) / scale);
    rolled += deltaY;
    if (Math.abs(rolled) < NOTCH && !event.ctrlKey) return;
    onzoom(rolled > 0 ? -1 : 1);
    rolled = 0;
  };
</script>

<div
  class="strip" role="presentation" bind:clientWidth={width}
  onpointerdown={grab} onpointermove={drag} onpointerup={drop} onpointercancel={() => { held = null; }} onwheel={roll}
>
  <svg {width} height={height + 22} aria-hidden="true">
    <g class="moving" transform="translate({shift} 0)">
      {#each labels as { story, at_us } (story)}
        <path class="tick" d="M{xOf(story)} 0V{height}" />
        <text class="when" class:pointed={story === marked?.story} x={xOf(story)} y={height + 15} text-anchor="middle">{timeText(at_us)}</text>
      {/each}
      {#each silences as { story, length_us } (story)}
        <path class="fold" d="M{xOf(story) - 30} {height + 11}l3-5 4 9 4-9 4 9 3-5" />
        <text class="when" x={xOf(story) - 8} y={height + 15}>{t("time.seconds", { seconds: Math.round(length_us / 1_000_000) })}</text>
      {/each}
    </g>
    {#if fork !== null}<path class="from" d="M{Math.round((fork - left) * scale)} 0V{height}" />{/if}
    <path class="now" class:echo d="M{Math.round((now - left) * scale)} 0V{height}" />
    <!-- What comes later is not known yet; a message that has just left is seen whole. -->
    <svg width={Math.round(Math.min(width, Math.max(0, (seen - left) * scale + TOKEN + 2)))} height={height + 22}>
      <g class="moving" transform="translate({shift} 0)">
        {#if marked}<path class="marked" d="M{xOf(marked.story)} 0V{height}" />{/if}
        {#each span?.lines ?? [] as { host, bands, writes } (host)}
          {#if rows.has(host)}
            {#each writes as one, index (index)}
              <rect class="write" x={xOf(one.from)} y={yOf(host) - 11} width={(one.to - one.from) * scale} height="22" rx="3" />
            {/each}
            {#each bands as one (one.from)}
              <g transform="translate({xOf(one.from)} {yOf(host)})"><Marks marks={[band(one.role, (one.to - one.from) * scale)]} /></g>
            {/each}
          {/if}
        {/each}
        {#if far}
          <g transform="translate({xOf(from)} 0)">
            <Density {course} {rows} {from} {to} {scale} shows={(flight) => (heartbeats || !flight.quiet) && shows(flight)} />
          </g>
        {/if}
        {#if news}<path class="news" d={news} />{/if}
        {#each arrows as arrow (arrow.flight.id)}
          {@const flight = arrow.flight}
          {@const lost = arrow.lost}
          {@const held = arrow.held}
          {@const x = xOf(arrow.from)}
          {@const y = yOf(flight.from)}
          {@const end = tip(arrow)}
          {@const family = familyOf(flight)}
          <g class="arrow" class:faint={isFaint(arrow)} class:chosen={flight.id === chosen} data-flight={flight.id} style:color="var(--m-{familyInk(family)})">
            <path class="reach" d="M{x} {y}L{end.x} {end.y}" />
            <path class="way" d="M{x} {y}L{end.x} {end.y}" stroke-dasharray={held ? "2 4" : lost ? "6 4" : undefined} />
            <g transform="translate({end.x} {end.y}) rotate({(Math.atan2(end.y - y, end.x - x) * 180) / Math.PI})">
              <path class={lost ? "cross" : "head"} d={lost ? "M-4 -4 4 4M-4 4 4 -4" : "M0 0L-9 -4.500V4.500Z"} />
            </g>
            <g transform="translate({x} {y})">
              <Marks marks={token({ family, letters: flight.letters, s: TOKEN, reply: flight.reply, lettersInside: true, state: held ? "held" : "flight" }).marks} />
              {#if under(arrow) > 0}<text class="more" x="12" y="-7">+{under(arrow)}</text>{/if}
            </g>
          </g>
        {/each}
        <g transform="translate({xOf(from)} 0)"><Signs {course} {rows} {from} {to} {scale} {far} /></g>
      </g>
    </svg>
  </svg>
</div>

<style>
  .strip { min-width: 0; overflow: hidden; touch-action: pan-y; cursor: grab; user-select: none; }
  .strip:active { cursor: grabbing; }
  svg { display: block; font-family: var(--font); font-variant-numeric: tabular-nums; }
  /* A layer of its own: it is moved, and not painted again. */
  .moving { will-change: transform; }
  .tick { stroke: var(--hair); }
  .write { fill: var(--groove); stroke: var(--line); }
  .when { fill: var(--muted); font-size: 12px; }
  .pointed { fill: var(--text); font-weight: 700; }
  .fold { fill: none; stroke: var(--muted); stroke-width: 1.5; }
  .now { stroke: var(--text); stroke-width: 2.5; pointer-events: none; }
  .echo { stroke-width: 1.5; stroke-dasharray: 5 4; }
  .from { stroke: var(--muted); stroke-width: 1.5; stroke-dasharray: 1 4; stroke-linecap: round; }
  .marked { stroke: var(--link); stroke-width: 22; opacity: 0.12; }
  .news { fill: none; stroke: var(--ring); stroke-width: 12; stroke-linejoin: round; stroke-linecap: round; opacity: 0.4; }
  .arrow { cursor: pointer; }
  .reach { stroke: transparent; stroke-width: 12; }
  .way, .cross { fill: none; stroke: currentcolor; stroke-width: 2; }
  .cross { stroke: var(--m-lost); stroke-width: 3; }
  .head { fill: currentcolor; }
  .more { fill: var(--text); stroke: var(--board); stroke-width: 3; paint-order: stroke; font-size: 11px; font-weight: 700; }
  .chosen .way { stroke-width: 4; }
  .faint { opacity: 0.2; }
</style>
