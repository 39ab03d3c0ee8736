// Plays the run that a first visit begins with ahead, with the core that the page will have, and
// notes what the page asks and what it is answered. The build puts that into the page
// (vite.config.ts), where it stands in for the core until this has come (src/core/ahead.ts).
import { readFile } from "node:fs/promises";

import type { Known } from "../src/core/ahead";
import type { FromWorker, Port } from "../src/core/client";
import type { Answer } from "../src/core/types";
import init, { Core } from "../src/core/wasm/zablab_wasm.js";
import { Lab } from "../src/model/lab.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../src/model/presets";

/** The core here, behind a port that notes everything. `known` is added to. */
function noting(core: Core, known: Known[]): Port {
  let receive: (message: FromWorker) => void = () => undefined;
  return {
    send({ id, v, ...request }) {
      const answer = core.handle({ id, v, ...request }) as Answer;
      if (!answer.ok) throw new Error(`the first run is refused: ${answer.error.message}`);
      known.push({ request, answer });
      queueMicrotask(() => receive({ is: "answer", answer }));
    },
    listen(received) { receive = received; },
    close: () => undefined,
  };
}

/** What the model asks to begin the first run, with the core's answers. `core` is the folder with its module. */
export async function firstRun(core: string): Promise<Known[]> {
  await init({ module_or_path: await readFile(`${core}/zablab_wasm_bg.wasm`) });
  const known: Known[] = [];
  const lab = new Lab(noting(new Core(), known));
  const well = await lab.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  lab.dispose();
  if (!well) throw new Error("the first run cannot be opened");
  return known;
}
