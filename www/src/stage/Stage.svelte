<!-- The stage: a picture drawn on a board. It keeps nothing but what the pointer is on: the same picture, selection and
     size give the same pixels. Servers and clients are buttons; the messages are a drawing, and the pane of messages lists them. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import { currentLanguage, loadBundles, t } from "../i18n/t.svelte";
  import { serverHost, sidOf } from "../model/hosts";
  import { FRESH_CUTS } from "../model/fresh";
  import type { Picture, Selection } from "../model/picture";
  import Marks from "../pieces/Marks.svelte";
  import { at, fix } from "../pieces/marks";
  import { estimate, measureWith, type Measure } from "../pieces/text";
  import Board, { type DrawnGroove } from "./Board.svelte";
  import ClientPiece from "./ClientPiece.svelte";
  import type { Dragged } from "./drag";
  import { drawnFlights, LANE, usedLinks, type Drawn } from "./flights";
  import { around } from "./geometry";
  import { layout as layOut, SMALL_BOARD, type BoardInput } from "./layout";
  import { lane, linkName, trackBetween } from "./links";
  import { tagObstacles } from "./message-glyphs";
  import Messages from "./Messages.svelte";
  import { clientName, serverName, trayOf, widthsOf } from "./scene";
  import ServerPiece from "./ServerPiece.svelte";
  import { steady } from "./steady";

  let { picture, selection, onselect, onmenu, ondrag, focus, reduced, corner }: {
    picture: Picture;
    selection: Selection;
    /** False if a tool took it, and it is not selected. */
    onselect: (selection: Selection) => boolean;
    /** A menu for this was asked for, at a place of the window. */
    onmenu?: (selection: NonNullable<Selection>, x: number, y: number) => void;
    ondrag?: (dragged: Dragged) => void;
    /** The hosts that the sentence speaks of; nothing or an empty set is all of them. */
    focus?: ReadonlySet<Host> | undefined;
    reduced: boolean;
    /** How wide the button in the upper right corner is. */
    corner: number;
  } = $props();

  let root = $state.raw<HTMLDivElement>();
  let clientWidth = $state(0);
  let clientHeight = $state(0);
  let tokens = $state.raw<SVGGElement>();
  let tags = $state.raw<SVGGElement>();
  let hovered = $state.raw<Host | null>(null);
  let focused = $state.raw<Host | null>(null);

  // The whole board grows with the reader's font size.
  const unit = $derived(root ? parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1 : 1);
  const measure: Measure = $derived(root ? measureWith(getComputedStyle(root).fontFamily) : estimate);

  // The same from one step to the next, though the picture is another one each frame.
  const servers = $derived(picture.servers);
  const clients = $derived(picture.clients);
  const cuts = $derived(picture.cuts);
  const moment = $derived(picture.moment);

  const width = $derived(Math.round(clientWidth / unit));
  const height = $derived(Math.round(clientHeight / unit));
  const sameInput = steady<BoardInput>();
  const input = $derived.by(() => {
    void currentLanguage();
    return sameInput({
      width, height, servers: servers.map((server) => server.sid), clients: clients.map((client) => client.host),
      widths: widthsOf(servers, measure, width < SMALL_BOARD), corner,
    });
  });
  // A run of Paxos has a layout and pieces of its own, which come with the first such run.
  const isPaxos = $derived(servers.some((server) => server.paxos));
  let paxos = $state.raw<typeof import("./paxos") | null>(null);
  $effect(() => {
    if (!isPaxos || paxos) return;
    void Promise.all([import("./paxos"), loadBundles("paxos")]).then(([module]) => { paxos = module; });
  });
  const sameProcesses = steady<ReturnType<NonNullable<typeof paxos>["processesOf"]>>();
  const processes = $derived(isPaxos && paxos ? sameProcesses(paxos.processesOf(servers)) : null);
  const columns = $derived(paxos && processes && width && height ? paxos.layOutPaxos({ width, height, processes }) : null);
  const names = $derived(paxos?.namesOf(servers) ?? new Map<number, string>());
  const board = $derived(isPaxos ? columns : width && height ? layOut(input) : null);

  let masonry = $state.raw<typeof import("./walls") | null>(null);
  void import("./walls").then((module) => { masonry = module; });
  const walls = $derived((board && masonry?.walls(board, cuts)) ?? []);
  const standing = $derived((board && picture.cutsBefore && masonry?.walls(board, picture.cutsBefore)) ?? null);

  // How servers look between two roles: loaded at once, but nothing waits for it.
  let morph = $state.raw<typeof import("../pieces/morph") | null>(null);
  void import("../pieces/morph").then((module) => { morph = module; });
  let tally = $state.raw<typeof import("./tally") | null>(null);
  void import("./tally").then((module) => { tally = module; });
  let reach = $state.raw<typeof import("./reach") | null>(null);
  let Explain = $state.raw<Awaited<ReturnType<typeof import("./reach")["explained"]>> | null>(null);
  void import("./reach").then(async (module) => {
    reach = module;
    Explain = await module.explained();
  });

  const links = $derived(usedLinks(picture, reduced));

  // What the tray shows, and where it lies: clear of the ways from its owner to everyone who is up. The same
  // tray lies there for many frames.
  const sameUp = steady<Host[]>();
  const up = $derived(sameUp(servers.flatMap((server) => (server.up ? serverHost(server.sid) : []))));
  const sameServed = steady<[Host, Host][]>();
  const served = $derived(sameServed(clients.flatMap(({ host, state, server }): [Host, Host][] =>
    (state === "Connected" && server !== null ? [[host, serverHost(server)]] : []))));
  const sameTray = steady<ReturnType<typeof trayOf>>();
  const counted = $derived(sameTray(trayOf({ servers, moment }, selection)));
  const tray = $derived((board && counted && tally?.layTray(board, counted, up, served, walls, measure)) ?? null);

  const under = $derived(hovered ?? focused);
  const drawn: Drawn[] = $derived(board
    ? drawnFlights(board, picture, links, { reduced, selection, focus: focus ?? null, hovered: under, walls, avoid: tray })
    : []);
  // Where nothing moves, tags keep off the messages too; where they move, they would jump from side to side.
  const taken = $derived(board
    ? [...tagObstacles(board, tray), ...(reduced || focus ? drawn.map((one) => around(one, one.s * 0.8)) : [])] : []);
  const chosen = $derived(drawn.find((one) => one.selected) ?? null);

  // One spot: the lane of the selected message, else the one link that the sentence speaks of.
  const spoken = $derived.by((): [Host, Host] | null => {
    if (chosen) return [chosen.flight.from, chosen.flight.to];
    if (selection?.kind === "way") return [selection.a, selection.b];
    const [a, b, more] = [...(focus ?? [])];
    return a && b && !more && links.has(linkName(a, b)) ? [a, b] : null;
  });

  const grooves = $derived.by((): DrawnGroove[] => {
    if (!board) return [];
    const out: DrawnGroove[] = [];
    const before = groovesOf(board);
    const seen = new Set<string>();
    const small = board.r < 30;
    const near = (a: Host, b: Host): number => (under === null || under === a || under === b ? 1 : 0.55);
    const add = (from: Host, to: Host, key: string, width: number, alpha: number, shift: number, used: boolean): void => {
      const track = trackBetween(board, from, to);
      if (!track) return;
      // The same groove is the same object, so that nothing is drawn again for it.
      const as = `${key} ${width} ${Math.round(alpha * 50)} ${Math.round(shift * 2)} ${used ? 1 : 0}`;
      let one = before.get(as);
      if (!one) {
        one = { key, track: lane(track, Math.round(shift * 2) / 2), width, alpha: Math.round(alpha * 50) / 50, used };
        if (before.size > GROOVES_KEPT) before.clear();
        before.set(as, one);
      }
      out.push(one);
    };
    for (const link of links.values()) {
      seen.add(link.name);
      const client = sidOf(link.from) === null || sidOf(link.to) === null;
      const focal = spoken !== null && linkName(...spoken) === link.name;
      const width = client ? (small ? 9 : 11) : focal ? 15 : small ? 11 : 12;
      const alpha = (client ? 1 : Math.max(0.25, link.shown)) * near(link.from, link.to);
      if (link.forward) add(link.from, link.to, `${link.name} >`, width, alpha, LANE * link.split, true);
      if (link.backward && (link.split > 0 || !link.forward)) add(link.to, link.from, `${link.name} <`, width, alpha, LANE * link.split, true);
    }
    // Connections that stand though nothing is under way: quiet.
    const quiet = (from: Host, to: Host, width: number, alpha: number): void => {
      if (seen.has(linkName(from, to))) return;
      seen.add(linkName(from, to));
      add(from, to, `${linkName(from, to)} .`, width, alpha * near(from, to), 0, false);
    };
    for (const server of servers) {
      const leader = server.up?.leader ?? null;
      if (leader !== null && leader !== server.sid) quiet(serverHost(server.sid), serverHost(leader), small ? 9 : 11, 0.6);
    }
    for (const [client, server] of served) quiet(client, server, small ? 9 : 11, 1);
    // A bit of wall of their own says nothing without the way that it stands on.
    const walled = new Set(walls.map(({ sides }) => sides.flat().sort().join(" ")));
    for (const { from, to } of cuts) if (walled.has(linkName(from, to))) quiet(from, to, small ? 9 : 11, 0.6);
    return out;
  });

  const GROOVES_KEPT = 4000;
  const kept = new WeakMap<object, Map<string, DrawnGroove>>();
  function groovesOf(layout: object): Map<string, DrawnGroove> {
    let all = kept.get(layout);
    if (!all) {
      all = new Map();
      kept.set(layout, all);
    }
    return all;
  }

  const spot = $derived.by(() => {
    if (!board || !spoken) return null;
    const track = trackBetween(board, spoken[0], spoken[1]);
    if (!track) return null;
    const link = links.get(linkName(...spoken));
    return { track: chosen ? lane(track, LANE * (link?.split ?? 0)) : track, width: chosen ? 15 : 15 + LANE * (link?.split ?? 0) };
  });

  const chosenNote = $derived(chosen && board && reach?.noteOf(chosen, board, taken, measure));

  // Whoever the sentence speaks of stands in the light. Nobody else fades: pale is who has no connection.
  const lit = $derived([...(focus ?? [])]);
  const isServer = (sid: number): boolean => selection?.kind === "server" && selection.sid === sid;
  const isClient = (host: Host): boolean => selection?.kind === "client" && selection.host === host;

  const onground = (event: MouseEvent): void => {
    if (board) reach?.touched(event, { board, unit, cuts, drawn, walls, grooves, selection, onselect, onmenu });
  };

  function onpiece(event: MouseEvent, what: NonNullable<Selection>, already: boolean): void {
    if (reach?.isForMessage(event)) return;
    if (event.type === "contextmenu") {
      event.preventDefault();
      if (!already && !onselect(what)) return;
    } else if (!already) {
      onselect(what);
      return;
    }
    const rect = (event.currentTarget as Element).getBoundingClientRect();
    const byKey = event.clientX === 0 && event.clientY === 0;
    onmenu?.(what, byKey ? rect.right : event.clientX, byKey ? rect.top : event.clientY);
  }

  const onkey = (event: KeyboardEvent, host: Host): void => reach?.walk(event, host, { picture, unit, chosen, selection, onselect, onmenu });

  const over = (event: MouseEvent): void => {
    hovered = (board && reach?.hostAt(event, unit, board)) ?? null;
  };
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (messages are reached by keys from their servers and in the pane of messages) -->
<div
  class="stage" role="group" aria-label={t("stage.board")} bind:this={root} bind:clientWidth bind:clientHeight
  onpointerdown={onground} onclick={onground} oncontextmenu={onground} onmousemove={over} onmouseleave={() => (hovered = null)}
>
  {#if board}
    <Board
      layout={board} {spot} {lit} {grooves}
      walls={masonry?.wallMarks(walls, standing, picture.fresh.get(FRESH_CUTS) ?? 1, grooves, cuts) ?? []}
    />
    <Messages {drawn} layout={board} {unit} {measure} {tokens} {tags} {taken} />
    <svg viewBox="0 0 {fix(board.width)} {fix(board.height)}" aria-hidden="true" focusable="false">
      {#each servers as server (server.sid)}
        {@const placed = board.servers.find((one) => one.sid === server.sid)}
        {@const host = serverHost(server.sid)}
        {#if placed && paxos && columns}
          <paxos.PaxosPiece
            {server} {placed} layout={columns} {names} {measure} now={picture.at_us}
            state={isServer(server.sid) ? "selected" : hovered === host ? "hover" : "rest"}
          />
        {:else if placed}
          <ServerPiece
            {server} {placed} layout={board} {measure} now={picture.at_us}
            state={isServer(server.sid) ? "selected" : hovered === host ? "hover" : "rest"}
            before={picture.before.get(host)} fresh={picture.fresh.get(host) ?? 1} {morph}
          />
        {/if}
      {/each}
      {#each clients as client (client.host)}
        {@const placed = board.clients.find((one) => one.host === client.host)}
        {#if placed}
          <ClientPiece
            {client} {placed} layout={board} {measure} selected={isClient(client.host)} hover={hovered === client.host}
            {walls}
          />
        {/if}
      {/each}
      <!-- Above the pieces: between two that stand close together there would be nothing to see of them. -->
      <g bind:this={tokens} data-layer="messages"></g>
      <!-- Where there is no place for it beside the ways, messages pass under it. -->
      {#if tray}<Marks marks={[at(tray.x, tray.y, tray.marks, { about: "tray" })]} />{/if}
      <g bind:this={tags}></g>
      {#if chosenNote}<Marks marks={[chosenNote]} />{/if}
    </svg>

    {#if reach && root && ondrag}<reach.Overlay {root} {board} {unit} {drawn} {picture} {ondrag} />{/if}
    {#if Explain && root}<Explain {root} {unit} {drawn} {picture} {selection} />{/if}
    {#if tally && counted}<p class="hidden">{tally.trayWords(counted.sid, counted.tray).name}</p>{/if}
    {#each servers as server (server.sid)}
      {@const placed = board.servers.find((one) => one.sid === server.sid)}
      {@const host = serverHost(server.sid)}
      {#if placed}
        <button
          type="button" class="spot" class:mat={placed.half} aria-pressed={isServer(server.sid)} data-host={host}
          aria-label={columns && paxos ? paxos.paxosName(server, names) : serverName(server, cuts)} aria-describedby="about-{host}"
          style:left="{placed.x * unit}px" style:top="{placed.y * unit}px" style:--r="{(board.r + 4) * unit}px"
          style:--w="{(placed.half?.x ?? 0) * 2 * unit}px" style:--h="{(placed.half?.y ?? 0) * 2 * unit}px"
          onclick={(event) => onpiece(event, { kind: "server", sid: server.sid }, isServer(server.sid))}
          oncontextmenu={(event) => onpiece(event, { kind: "server", sid: server.sid }, isServer(server.sid))}
          onkeydown={(event) => onkey(event, host)} onfocus={() => (focused = host)} onblur={() => (focused = null)}
        ></button>
      {/if}
    {/each}
    {#each clients as client (client.host)}
      {@const placed = board.clients.find((one) => one.host === client.host)}
      {#if placed}
        <button
          type="button" class="spot" aria-pressed={isClient(client.host)} aria-label={clientName(client)} aria-describedby="about-{client.host}" data-host={client.host}
          style:left="{placed.x * unit}px" style:top="{placed.y * unit}px" style:--r="{Math.max(14, 30 * placed.scale) * unit}px"
          onclick={(event) => onpiece(event, { kind: "client", host: client.host }, isClient(client.host))}
          oncontextmenu={(event) => onpiece(event, { kind: "client", host: client.host }, isClient(client.host))}
          onkeydown={(event) => onkey(event, client.host)} onfocus={() => (focused = client.host)} onblur={() => (focused = null)}
        ></button>
      {/if}
    {/each}
  {/if}
</div>

<style>
  .stage {
    position: relative; width: 100%; height: 100%; overflow: hidden; background-color: var(--board);
    background-image: radial-gradient(circle, var(--hair) 1.2px, transparent 1.6px); background-size: 26px 26px;
    font-family: var(--font); font-variant-numeric: tabular-nums; user-select: none;
  }
  svg { position: absolute; inset: 0; display: block; width: 100%; height: 100%; pointer-events: none; }
  .spot {
    position: absolute; width: calc(2 * var(--r)); height: calc(2 * var(--r)); margin: calc(-1 * var(--r)) 0 0 calc(-1 * var(--r));
    padding: 0; border: 0; border-radius: 50%; background: none; cursor: pointer;
  }
  .mat { width: var(--w); height: var(--h); margin: calc(var(--h) / -2) 0 0 calc(var(--w) / -2); border-radius: 14px; }
  .spot:focus-visible { outline: 3px solid var(--ring); outline-offset: 2px; }
  @media (pointer: coarse) {
    .spot::after { content: ""; position: absolute; inset: min(0px, calc(var(--r) - 22px)); border-radius: 50%; }
  }
  .hidden { position: absolute; width: 1px; height: 1px; margin: -1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
</style>
