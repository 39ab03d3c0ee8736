// The real simulator, without a worker.
import { readFile } from "node:fs/promises";

import type { FromWorker, Port } from "../../src/core/client";
import init, { Core } from "../../src/core/wasm/zablab_wasm.js";

/** Loads the module. Await it before creating a port. */
export const loadCore = async (): Promise<void> => {
  await init({ module_or_path: await readFile(new URL("../../src/core/wasm/zablab_wasm_bg.wasm", import.meta.url)) });
};

/** A port whose simulator responds immediately. */
export function realPort(core = new Core()): Port {
  let receive: (message: FromWorker) => void = () => undefined;
  return {
    send: (request) => queueMicrotask(() => receive({ is: "answer", answer: core.handle(request) })),
    listen(received) { receive = received; },
    close: () => undefined,
  };
}
