// Keeps changes on every animation frame from reaching the readers of a value that seldom changes.

/**
 * Like `$derived.by`, but copies the result into state. When an input of a derived value changes,
 * Svelte visits all its direct and indirect readers, even if the result is the same. Call it while a
 * component initializes.
 */
export function buffered<T>(compute: () => T): { readonly current: T } {
  const result = $derived.by(compute);
  let copy = $state.raw<T>();
  $effect.pre(() => {
    copy = result;
  });
  return {
    get current() {
      return copy as T;
    },
  };
}
