// The first `cargo xtask up` in a clone serves a draft of the page while it builds the rest
// (tools/draft.ts).

const POLL_MS = 2000;

/** Whether the page lacks the log reader, the cards' pictures, zablab.html and the service worker. */
export const isDraft = (page: Document = document): boolean =>
  page.querySelector('meta[name="draft"]') !== null;

async function isCompletePageServed(): Promise<boolean> {
  try {
    const response = await fetch("./", { cache: "no-store" });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    return response.ok && !isDraft(page);
  } catch {
    // The port is closed for a moment when `zablab up` takes it over.
    return false;
  }
}

async function poll(): Promise<void> {
  while (!(await isCompletePageServed())) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

let completion: Promise<void> | undefined;

/** Resolves once the host has the files that a draft lacks. */
export const draftCompleted = (): Promise<void> =>
  (completion ??= isDraft() ? poll() : Promise.resolve());
