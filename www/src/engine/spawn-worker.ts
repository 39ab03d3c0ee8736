// Creates the simulator's worker. The early script uses this module, so it has no imports.

let preloaded: { worker: Worker; missed: Event[] } | undefined;

const create = (): Worker =>
  new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });

/**
 * Creates the first worker now, because a busy main thread would delay its start. Returns a function
 * that makes it download its module.
 */
export function preloadWorker(): () => void {
  const { worker, missed } = (preloaded ??= { worker: create(), missed: [] });
  worker.onmessage = worker.onerror = (event: Event) => void missed.push(event);
  return () => worker.postMessage("load");
}

/** Returns a worker. The caller must set `onmessage` and `onerror` at once. */
export function spawnWorker(): Worker {
  const { worker, missed } = preloaded ?? { worker: create(), missed: [] };
  preloaded = undefined;
  worker.postMessage("load");
  queueMicrotask(() => missed.splice(0).forEach((event) => worker.dispatchEvent(event)));
  return worker;
}
