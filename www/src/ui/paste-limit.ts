// Refuses text that is too long for a field, before the browser or a handler processes it.

/** The limit of a script, a `zoo.cfg` or a batch of commands: `SCRIPT_LEN_MAX` in the simulator. */
export const SCRIPT_LENGTH_MAX = 2 ** 18;
/** Holds the largest znode in hexadecimal. */
export const TEXT_LENGTH_MAX = 2 ** 22;
const LINE_LENGTH_MAX = 10_000;

/** A field, or an element around it, sets its own limit with `data-paste-limit`. */
function limitOf(field: Element): number {
  const own = field.closest("[data-paste-limit]")?.getAttribute("data-paste-limit");
  return Number(own ?? (field instanceof HTMLInputElement ? LINE_LENGTH_MAX : TEXT_LENGTH_MAX));
}

function check(event: Event, text: string | null | undefined): void {
  const field = event.target;
  if (!(field instanceof Element) || !text) return;
  const max = limitOf(field);
  if (text.length <= max) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  void import("./paste-refusal").then(({ showRefusal }) => showRefusal(field, text.length, max));
}

/** Guards every text field of the page. */
export function limitPastes(): void {
  addEventListener("paste", (it) => check(it, it.clipboardData?.getData("text/plain")), true);
  addEventListener("drop", (it) => check(it, it.dataTransfer?.getData("text/plain")), true);
  // On-screen keyboards insert from their own clipboard without a paste event.
  addEventListener("beforeinput", (it) => check(it, it.data), true);
}
