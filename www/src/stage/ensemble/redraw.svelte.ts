// The picture changes on every animation frame. This decides when the stage is drawn again.
import { untrack } from "svelte";

import type { ServerFrame } from "../../engine/types";
import { imminentDeadlines, isRunningOut } from "../../engine/model/picture/timer-deadlines";
import type { FlightNow, Picture } from "../../engine/model/picture/picture";
import { isEqual } from "../../ui/cache";
import { snapshotKey } from "./snapshot-flags";

/** How often to check whether the picture is still. */
const SETTLE_MS = 100;

export type Steps = {
  /** The picture to draw. While it moves, steps that look like the last one are skipped. */
  readonly step: Picture;
  /** Whether the cursor is moving between steps. */
  readonly moving: boolean;
};

const isSameList = <T>(a: readonly T[], b: readonly T[], isSame = Object.is): boolean =>
  a.length === b.length && a.every((one, index) => isSame(one, b[index]));

const isSameFlight = (a: FlightNow, b: FlightNow): boolean =>
  a.flight === b.flight &&
  a.held === b.held &&
  a.cut === b.cut &&
  a.lost === b.lost &&
  a.isBackground === b.isBackground &&
  (a.cut || a.voteAge_us === b.voteAge_us);

/** Heartbeats change only timers, which the rings follow by themselves. */
const isSameServer = (a: ServerFrame, b: ServerFrame): boolean =>
  a === b || isEqual(withoutTimers(a), withoutTimers(b));

const withoutTimers = (server: ServerFrame): unknown => ({
  ...server,
  deposed: server.deposed?.by,
  up: server.up && { ...server.up, timers: null, timer: null, sessions: null },
});

/** Whether two pictures have the same caption, hosts, faults and messages. */
const looksAlike = (a: Picture, b: Picture): boolean =>
  a.narrated === b.narrated &&
  a.ending === b.ending &&
  a.data === b.data &&
  a.faults === b.faults &&
  isEqual(a.ensemble, b.ensemble) &&
  isSameList(a.cuts, b.cuts) &&
  isSameList(a.servers, b.servers, isSameServer) &&
  isSameList(a.clients, b.clients) &&
  isSameList(a.flights, b.flights, isSameFlight);

/** A change of `extra` counts as a step. Call it while a component initializes. */
export function followSteps(picture: () => Picture, extra?: () => unknown): Steps {
  let step = $state.raw(untrack(picture));
  let moving = $state(false);
  let last = untrack(picture);
  let lastExtras: unknown[] = [];

  function follow(next: Picture, currentExtra: unknown): void {
    const { servers, flights, faults, narrated, at_us, cursor, counter } = next;
    const countdowns = faults?.ends?.map((end) => Math.ceil((end.at_us - at_us) / 1e5)).join();
    const imminent = imminentDeadlines(next).map(({ host }) => host);
    const urgent = next.deadlines.filter((one) => isRunningOut(one, at_us)).map(({ host }) => host);
    const snapshots = servers.map((server) => snapshotKey(server, at_us)).join();
    const extras = [countdowns, snapshots, imminent.join(), urgent.join(), counter, currentExtra];
    if (cursor.fraction > 0 && cursor.fraction !== last.cursor.fraction) moving = true;
    // The parent can show other clients and messages at the same step.
    const isNewStep =
      servers !== last.servers ||
      narrated !== last.narrated ||
      next.clients.length !== last.clients.length ||
      !isSameList(flights, last.flights, isSameFlight);
    const hasChanged = isNewStep && !(moving && looksAlike(step, next));
    if (hasChanged || !isSameList(extras, lastExtras)) step = next;
    last = next;
    lastExtras = extras;
  }

  $effect.pre(() => {
    const next = picture();
    const currentExtra = extra?.();
    untrack(() => follow(next, currentExtra));
  });

  $effect(() => {
    if (!moving) return;
    let { cursor } = last;
    const timer = setInterval(() => {
      if (last.cursor === cursor) {
        // The messages are rearranged where they have stopped.
        if (step.cursor !== cursor) step = last;
        moving = false;
      }
      ({ cursor } = last);
    }, SETTLE_MS);
    return () => clearInterval(timer);
  });

  return {
    get step() {
      return step;
    },
    get moving() {
      return moving;
    },
  };
}
