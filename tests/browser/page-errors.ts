// Collects the errors of every page, frame, popup and worker that a test opens. setup.ts fails the
// test for each error that it has not named with `expectError` or `allowError`.
import type { Browser, BrowserContext } from "playwright-core";

/** The state of the running test. The tests of one worker process run one after the other. */
let errors: string[] = [];
let expected: RegExp[] = [];
let allowed: RegExp[] = [];

/** Contexts whose page is being discarded, which interrupts its downloads. */
const discarding = new WeakSet<BrowserContext>();

/** Reports the uncaught exceptions, console errors and warnings of all future contexts. */
export function watchBrowser(browser: Browser): Browser {
  browser.on("context", (context) => {
    context.on("weberror", (event) => {
      const error = event.error();
      reportPageError(`uncaught: ${error.stack || error.message}`, context);
    });
    context.on("console", (message) => {
      if (!["error", "warning"].includes(message.type())) return;
      // The message of a failed request does not contain its URL.
      const { url } = message.location();
      reportPageError(`console ${message.type()}: ${message.text()} (${url})`, context);
    });
    context.on("page", (page) => page.on("crash", () => reportPageError("the page crashed")));
  });
  return browser;
}

export function reportPageError(error: string, context?: BrowserContext): void {
  if (context && discarding.has(context)) return;
  errors.push(error);
}

/** Ignores the context's errors while `discard` leaves or closes its page. */
export async function whileDiscarding(
  context: BrowserContext,
  discard: () => Promise<void>,
): Promise<void> {
  discarding.add(context);
  try {
    await discard();
  } finally {
    discarding.delete(context);
  }
}

/** The running test may cause errors that match, and must cause at least one. */
export function expectError(pattern: RegExp): void {
  expected.push(pattern);
}

/** The running test may cause errors that match. For errors that depend on timing. */
export function allowError(pattern: RegExp): void {
  allowed.push(pattern);
}

const isNamed = (error: string): boolean =>
  [...expected, ...allowed].some((pattern) => pattern.test(error));

export const unnamedErrors = (): string[] => errors.filter((error) => !isNamed(error));

/** Throws if the running test has caused errors that it has not named, and reports them once. */
export function assertNoPageErrors(): void {
  const unnamed = new Set(unnamedErrors());
  errors = errors.filter(isNamed);
  if (unnamed.size > 0) throw new Error(`unexpected errors:\n${[...unnamed].join("\n")}`);
}

/** Makes the final checks of a test, and resets the state for the next one. */
export function finishTest(): void {
  try {
    assertNoPageErrors();
    const missing = expected.filter((pattern) => !errors.some((error) => pattern.test(error)));
    if (missing.length > 0) throw new Error(`no error matched ${missing.join(", ")}`);
  } finally {
    errors = [];
    expected = [];
    allowed = [];
  }
}
