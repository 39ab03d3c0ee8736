// Records the simulator's answers for the first views at build time. The
// page replays them until the WebAssembly module has loaded (src/engine/prerecorded-responses.ts).
import { readFile } from "node:fs/promises";

import { DOOR_SCRIPT } from "../src/lab/toy/run";
import type { Known } from "../src/engine/prerecorded-responses";
import type { FromWorker, Port } from "../src/engine/worker-client";
import type { Answer } from "../src/engine/types";
import init, { Core } from "../src/engine/wasm/zablab_wasm.js";
import { lessonOf } from "../src/course/lesson/steps";
import { FREE_PLAY, freePlayScript } from "../src/engine/model/free-play";
import { Lab } from "../src/engine/model/lab.svelte";
import { readLessonFiles } from "./lesson-files";

/** A port that appends each request and its answer to `known`. */
function recordingPort(core: Core, known: Known[]): Port {
  let receive: (message: FromWorker) => void = () => undefined;
  return {
    send({ id, v, ...request }) {
      const answer = core.handle({ id, v, ...request }) as Answer;
      known.push({ request, answer });
      queueMicrotask(() => receive({ is: "answer", answer }));
    },
    listen(received) {
      receive = received;
    },
    close: () => undefined,
  };
}

let instance: Promise<unknown> | undefined;

/** Records the requests that open a run. `core` is the directory of the module. */
async function record(core: string, open: (lab: Lab) => Promise<boolean>): Promise<Known[]> {
  await (instance ??= init({ module_or_path: readFile(`${core}/zablab_wasm_bg.wasm`) }));
  const known: Known[] = [];
  const lab = new Lab(recordingPort(Core.forPage(), known));
  const opened = await open(lab);
  lab.dispose();
  if (!opened) throw new Error(`cannot open the run to record: ${lab.problem?.message}`);
  return known;
}

export const firstRun = (core: string): Promise<Known[]> =>
  record(core, (lab) => lab.opener.openAtRest(freePlayScript(FREE_PLAY)));

export const frontDoor = (core: string): Promise<Known[]> =>
  record(core, (lab) => lab.opener.openPlayed(DOOR_SCRIPT, Infinity));

export async function firstStep(core: string, lesson: string): Promise<Known[]> {
  const { steps, runs } = lessonOf(await readLessonFiles(lesson));
  const { run = "", position = 0 } = steps[0] ?? {};
  return record(core, (lab) => lab.opener.openPrepared(runs.get(run)?.link ?? "", position));
}
