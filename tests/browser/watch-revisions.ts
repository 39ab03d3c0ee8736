// Logs an error, which fails the test, when a page opens a script that names no revision.
import type { BrowserContext } from "playwright-core";

import { NAMES_REVISION, NO_REVISION } from "../../www/tests/support/revision-guard";

export async function watchRevisions(context: BrowserContext): Promise<void> {
  await context.addInitScript(watchWorkers, { pattern: NAMES_REVISION.source, error: NO_REVISION });
}

/** Runs in the page before its own scripts. */
function watchWorkers({ pattern, error }: { pattern: string; error: string }): void {
  type Request = { do?: string; id?: number; script?: string; played?: string };
  const namesRevision = new RegExp(pattern, "i");

  /** A script that the simulator rejects has not run. */
  function reportIfOpened(worker: Worker, id: number | undefined, script: string): void {
    worker.addEventListener("message", ({ data }: MessageEvent<{ text?: string }>) => {
      const response = JSON.parse(data.text ?? "{}") as { id?: number; ok?: boolean };
      if (response.id === id && response.ok) console.error(`${error}:\n${script}`);
    });
  }

  Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
    apply(post, worker: Worker, parameters: unknown[]): void {
      const request = Object(parameters[0]) as Request;
      const script = request.do === "open" ? (request.script ?? request.played) : undefined;
      // The editor previews whatever a test has typed so far.
      const isTyped = document.querySelector("dialog[open]") !== null;
      if (script !== undefined && !isTyped && !namesRevision.test(script))
        reportIfOpened(worker, request.id, script);
      Reflect.apply(post, worker, parameters);
    },
  });
}
