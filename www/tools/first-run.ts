// Records the simulator's answers for the default run at build time. The page replays them until
// the WebAssembly module has loaded (src/core/ahead.ts).
import { readFile } from "node:fs/promises";

import type { Known } from "../src/core/ahead";
import type { FromWorker, Port } from "../src/core/client";
import type { Answer } from "../src/core/types";
import init, { Core } from "../src/core/wasm/zablab_wasm.js";
import { Lab } from "../src/model/lab.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../src/model/presets";

/** A port that appends each request and its answer to `known`. */
function recordingPort(core: Core, known: Known[]): Port {
  let receive: (message: FromWorker) => void = () => undefined;
  return {
    send({ id, v, ...request }) {
      const answer = core.handle({ id, v, ...request }) as Answer;
      if (!answer.ok)
        throw new Error(`the simulator rejected the default run: ${answer.error.message}`);
      known.push({ request, answer });
      queueMicrotask(() => receive({ is: "answer", answer }));
    },
    listen(received) {
      receive = received;
    },
    close: () => undefined,
  };
}

/** Records the requests that open the default run. `core` is the directory of the module. */
export async function firstRun(core: string): Promise<Known[]> {
  await init({ module_or_path: await readFile(`${core}/zablab_wasm_bg.wasm`) });
  const known: Known[] = [];
  const lab = new Lab(recordingPort(new Core(), known));
  const opened = await lab.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  lab.dispose();
  if (!opened) throw new Error("cannot open the default run");
  return known;
}
