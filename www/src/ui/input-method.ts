// Detects the key events that belong to an input method, such as one for Chinese.

/** The `keyCode` of a key that an input method has handled. */
const PROCESS_KEY = 229;

/** Safari ends a composition before it reports the last key, which then has only this code. */
export const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === PROCESS_KEY;
