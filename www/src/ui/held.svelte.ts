// Keeps a value in view for a minimum time, so that it can be read.
import { untrack } from "svelte";

/**
 * Follows `value`, but while `isHolding` returns true, changes at most once in `ms`. Values that
 * `isSame` accepts do not count as a change. Call it while a component initializes.
 */
export function held<T>(
  value: () => T,
  options: { ms: () => number; isHolding: (shown: T) => boolean; isSame: (a: T, b: T) => boolean },
): { readonly current: T } {
  let shown = $state.raw(untrack(value));
  let shownAt = -Infinity;

  function show(next: T): void {
    if (!options.isSame(shown, next)) shownAt = performance.now();
    shown = next;
  }

  $effect.pre(() => {
    const next = value();
    const isHolding = options.isHolding(untrack(() => shown));
    return untrack(() => {
      const wait = shownAt + options.ms() - performance.now();
      if (!isHolding || wait <= 0 || options.isSame(shown, next)) return show(next);
      const timer = setTimeout(() => show(next), wait);
      return () => clearTimeout(timer);
    });
  });

  return {
    get current() {
      return shown;
    },
  };
}
