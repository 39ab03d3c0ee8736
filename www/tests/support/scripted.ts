// Opens a lab on the real simulator at a state given in the script language.
import { Lab } from "../../src/engine/model/lab.svelte";
import type { Picture } from "../../src/engine/model/picture/picture";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { realPort } from "./real";

/** S3 leads, and C1 has a session on S1. */
export const SERVING = [
  "start all",
  "run until epoch(1) == 1 and epoch(2) == 1 within 5s",
  "c1: connect 1,2,3",
  "run for 100ms",
];
/** The same, with C1's write proposed to both followers. */
export const PROPOSING = [
  ...SERVING,
  "c1: create /a",
  "run until last_logged(3) == (1,2) within 1s",
];
/** Both followers have logged the write, and S1's ACK is ahead of S2's. */
export const ACKING = [...PROPOSING, "run until last_durable(2) == (1,2) within 1s"];

/** Returns a lab that is paused at the end of a script. */
export async function labAfter(...lines: string[]): Promise<Lab> {
  const lab = new Lab(realPort());
  const script = [SCRIPT_HEADER, ...lines, "wait 1us", ""].join("\n");
  if (!(await lab.opener.openPlayed(script, Infinity))) throw new Error(lab.problem?.message);
  return lab;
}

export function pictureOf({ picture }: Lab): Picture {
  if (!picture) throw new Error("no run is open");
  return picture;
}

/** Steps forward until a script predicate holds. */
export async function stepUntil(lab: Lab, predicate: string): Promise<void> {
  for (let steps = 0; steps < 400; steps += 1) {
    if (await lab.queries.check(predicate, lab.cursor)) return;
    if (lab.problem || !(await lab.player.stepForward())) break;
  }
  throw new Error(`not reached: ${predicate} ${lab.problem?.message ?? ""}`);
}
