// Starts the search for causes whenever the cursor reaches a new ending.
import type { CauseSearch } from "../../../engine/model/reruns/cause-search.svelte";

/** While a script plays or the user drags the timeline, most searches would be replaced at once. */
const SEARCH_DELAY_MS = 150;

/** Call it while a component initializes. `isNew` is true until the search has begun. */
export function followEnding(search: () => CauseSearch): { readonly isNew: boolean } {
  const question = $derived(search().isVisiting ? null : search().questionAtCursor());
  const isNew = $derived(question !== null && !search().hasAsked(question));

  $effect(() => {
    if (!isNew) return;
    const timer = setTimeout(() => {
      if (question && isNew) search().follow(question);
    }, SEARCH_DELAY_MS);
    return () => clearTimeout(timer);
  });

  return {
    get isNew() {
      return isNew;
    },
  };
}
