import type { Sweep } from "../../engine/model/reruns/sweep.svelte";

/** An arrow key selects the next point, and with Shift the nearest point of the next band. */
export function handleSliderKey(event: KeyboardEvent, sweep: Sweep): void {
  const { result, selected } = sweep;
  if (!result || event.altKey || event.ctrlKey || event.metaKey) return;

  const band = result.bands.find(({ last }) => selected <= last);
  const { first, last } = event.shiftKey && band ? band : { first: selected, last: selected };
  const targets: Record<string, number> = {
    ArrowLeft: first - 1,
    ArrowDown: first - 1,
    ArrowRight: last + 1,
    ArrowUp: last + 1,
    Home: 0,
    End: result.points.length - 1,
  };
  const target = targets[event.key];
  if (target === undefined) return;

  event.preventDefault();
  event.stopPropagation();
  sweep.select(target);
}
