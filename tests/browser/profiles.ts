// Lends browser contexts to visits. A new context starts a process, which compiles the page and the
// simulator again. That costs more than most tests, so a context is emptied and used again.
import type { BrowserContext, Page } from "playwright-core";

/** A context without the pages, the storage, the routes and the permissions of earlier visits. */
export type Profile = {
  context: BrowserContext;
  /** A blank page of the lab's origin. It keeps the process and its compiled code alive. */
  keeper: Page;
  /** A blank page that has shown the lab before, and so need not parse its scripts again. */
  spare?: Page | undefined;
};

/** `blank` is the address of an empty page, and `modules` are those of WebAssembly modules. */
export async function keepWarm(
  context: BrowserContext,
  blank: string,
  modules: string[],
): Promise<Profile> {
  const keeper = await context.newPage();
  await keeper.goto(blank);
  // V8 shares a module's machine code within a process, for as long as anything refers to it.
  await keeper.evaluate(async (urls) => {
    const compiled = await Promise.all(urls.map((url) => WebAssembly.compileStreaming(fetch(url))));
    Object.assign(window, { compiled });
  }, modules);
  return { context, keeper };
}

/** Removes everything that a visit has left. `requests` are the URLs that it has loaded. */
export async function empty(
  { context, keeper, spare }: Profile,
  requests: string[],
): Promise<void> {
  for (const page of context.pages()) {
    if (page !== keeper && page !== spare) await page.close();
  }
  await context.unrouteAll({ behavior: "ignoreErrors" });
  await context.clearPermissions();
  if (spare) {
    await spare.unrouteAll({ behavior: "ignoreErrors" });
    await spare.mouse.move(0, 0);
    await spare.goto(keeper.url());
    await spare.evaluate(() => window.sessionStorage.clear());
  }
  await keeper.evaluate(() => window.localStorage.clear());

  const origins = new Set(requests.map((url) => new URL(url).origin));
  for (const own of ["null", new URL(keeper.url()).origin]) origins.delete(own);
  if (origins.size === 0) return;
  const devTools = await context.newCDPSession(keeper);
  for (const origin of origins)
    await devTools.send("Storage.clearDataForOrigin", { origin, storageTypes: "local_storage" });
  await devTools.detach();
}
