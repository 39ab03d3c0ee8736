// Records the simulator's answers for the first views at build time. The
// page replays them until the WebAssembly module has loaded (src/engine/prerecorded-responses.ts).
import { FIRST_TAPS, linesOf, seekTapTime } from "../src/lab/toy/first-taps";
import { DOOR_SCRIPT } from "../src/lab/toy/run";
import type { Known } from "../src/engine/prerecorded-responses";
import { lessonOf } from "../src/course/lesson/steps";
import { FREE_PLAY, freePlayScript } from "../src/engine/model/setups/free-play";
import { Lab } from "../src/engine/model/lab.svelte";
import { readLessonFiles } from "./lesson-files";
import { simulatorPort } from "./simulator-port";

/** Records the requests that open a run. */
async function record(open: (lab: Lab) => Promise<boolean>): Promise<Known[]> {
  const known: Known[] = [];
  const lab = new Lab(await simulatorPort((answered) => known.push(answered)));
  const opened = await open(lab);
  lab.dispose();
  if (!opened) throw new Error(`cannot open the run to record: ${lab.problem?.message}`);
  return known;
}

export const firstRun = (): Promise<Known[]> =>
  record((lab) => lab.opener.openAtRest(freePlayScript(FREE_PLAY)));

export const frontDoor = (): Promise<Known[]> =>
  record((lab) => lab.opener.openPlayed(DOOR_SCRIPT, Infinity));

/** For each of the front door's first taps, the answers that follow those of `frontDoor`. */
export async function doorTaps(): Promise<Known[][]> {
  const opening = await frontDoor();
  const sequels: Known[][] = [];
  for (const tap of FIRST_TAPS) {
    const known = await record(async (lab) => {
      if (!(await lab.opener.openPlayed(DOOR_SCRIPT, Infinity))) return false;
      seekTapTime(lab);
      for (const line of linesOf(lab, tap)) if (!(await lab.edits.act(line))) return false;
      return true;
    });
    sequels.push(known.slice(opening.length));
  }
  return sequels;
}

export async function firstStep(lesson: string): Promise<Known[]> {
  const { steps, runs } = lessonOf(await readLessonFiles(lesson));
  const { run = "", position = 0 } = steps[0] ?? {};
  return record((lab) => lab.opener.openPrepared(runs.get(run)?.link ?? "", position));
}

export const firstScreen = (script: string, mark: string): Promise<Known[]> =>
  record(async (lab) => {
    if (!(await lab.opener.openPlayed(script, 0))) return false;
    return lab.player.reach(lab.scriptMarks.get(mark) ?? 0);
  });
