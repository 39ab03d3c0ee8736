// Lets the pieces slide to their new places when a partition opens or closes, or a host is added.
import { untrack } from "svelte";
import { cubicInOut } from "svelte/easing";

import { cellOf, type Layout, withMovedCells } from "./layout";

const MOVE_MS = 400;

/** The layout `to`, with its pieces `share` of the way from their places in `from`. */
export function partlyMoved(from: Layout, to: Layout, share: number): Layout {
  const ratio = from.zoom / to.zoom;
  return withMovedCells({ ...to, destination: to }, (host, { anchor }) => {
    const old = cellOf(from, host)?.anchor;
    if (!old) return { x: 0, y: 0 };
    return {
      x: (old.x * ratio - anchor.x) * (1 - share),
      y: (old.y * ratio - anchor.y) * (1 - share),
    };
  });
}

const isSameStage = (a: Layout, b: Layout): boolean =>
  Math.abs(a.width * a.zoom - b.width * b.zoom) + Math.abs(a.height * a.zoom - b.height * b.zoom) <
  1;

/** Call it while a component initializes. A stage that changes its size is redrawn at once. */
export function followLayout(
  target: () => Layout | null,
  isReduced: () => boolean,
): { readonly current: Layout | null } {
  let move = $state.raw<{ from: Layout; share: number } | null>(null);
  const current = $derived.by(() => {
    const to = target();
    return to && move ? partlyMoved(move.from, to, cubicInOut(move.share)) : to;
  });

  let last: Layout | null = null;
  $effect.pre(() => {
    const to = target();
    const earlier = untrack(() => move);
    const from =
      last && earlier ? partlyMoved(earlier.from, last, cubicInOut(earlier.share)) : last;
    last = to;
    move = null;
    if (!from || !to || from === to || untrack(isReduced) || !isSameStage(from, to)) return;

    const start = performance.now();
    move = { from, share: 0 };
    let request = requestAnimationFrame(function advance() {
      const share = (performance.now() - start) / MOVE_MS;
      move = share < 1 ? { from, share } : null;
      if (share < 1) request = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(request);
  });

  return {
    get current() {
      return current;
    },
  };
}
