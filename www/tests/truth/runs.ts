// The runs on which the sentences are checked.
import { readdirSync, readFileSync } from "node:fs";

import { writeLines } from "../../src/lab/actions/quick-write";
import { DOOR_SCRIPT } from "../../src/lab/toy/run";
import { COLOR_PATH, COLORS } from "../../src/engine/model/picture/value-colors";
import { Lab } from "../../src/engine/model/lab.svelte";
import { realPort } from "../support/real";
import { pictureOf } from "../support/scripted";
import { Dice } from "../support/wander";

const LESSONS = new URL("../../../lessons/", import.meta.url);

/** The lessons, scenarios and challenges, by file name. */
export const shippedScripts = (): [string, string][] =>
  readdirSync(LESSONS, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".txt") && !name.endsWith("practice.txt"))
    .sort()
    .map((name) => [name, readFileSync(new URL(name, LESSONS), "utf8")]);

/** Plays as a visitor of the front door. `visit` gets the server that an action brings back. */
export async function playAtDoor(
  seed: number,
  visit: (position: number, returned: number | null) => void,
): Promise<Lab> {
  const dice = new Dice(seed);
  const lab = new Lab(realPort());
  await lab.opener.openPlayed(DOOR_SCRIPT, Infinity);
  visit(lab.position, null);
  for (let turn = 0; turn < 8; turn += 1) {
    await lab.player.advanceBy(dice.one([50, 300, 1000, 4000, 4000, 14_000]));
    const picture = pictureOf(lab);
    const { sid, up } = dice.one(picture.servers);
    const write = writeLines(dice.one(picture.clients), COLOR_PATH, picture, dice.one(COLORS));
    const down = picture.servers.find((server) => !server.up)?.sid;
    const [lines, returned] = dice.one<[string[], number?]>([
      [write],
      up ? [[`crash ${sid}`]] : [[`start ${sid}`], sid],
      down ? [[`start ${down}`], down] : [write],
      picture.cuts.length > 0 && dice.below(4) > 0
        ? [["heal all from all"], picture.faults?.away?.[0] ?? sid]
        : [[`isolate ${sid}`]],
    ]);
    for (const line of lines)
      if (!(await lab.edits.act(line))) throw new Error(lab.problem?.message);
    visit(lab.position, returned ?? null);
  }
  await lab.player.advanceBy(15_000);
  return lab;
}
