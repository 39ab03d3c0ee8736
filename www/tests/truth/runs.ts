// The runs on which the sentences are checked.
import { readdirSync, readFileSync } from "node:fs";

import { writeLines } from "../../src/lab/actions/quick-write";
import { DOOR_SCRIPT } from "../../src/lab/toy/run";
import { COLOR_PATH, COLORS } from "../../src/engine/model/picture/value-colors";
import { Lab } from "../../src/engine/model/lab.svelte";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";
import { pictureOf } from "../support/scripted";
import { Dice, randomAction } from "../support/wander";

const LESSONS = new URL("../../../lessons/", import.meta.url);
const RECONFIG = "given reconfig on\ngiven skip-acl on";

/** The lessons, scenarios and challenges, by file name. */
export const shippedScripts = (): [string, string][] =>
  readdirSync(LESSONS, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".txt") && !name.endsWith("practice.txt"))
    .sort()
    .map((name) => [name, readFileSync(new URL(name, LESSONS), "utf8")]);

export function randomScript(seed: number): string {
  const dice = new Dice(seed);
  const servers = ["1", "2", "3", "4", "5"].slice(0, dice.one([3, 3, 4, 5]));
  const mode = dice.one([
    "",
    RECONFIG,
    "given jitter 8ms",
    "given observers 1",
    "given read-only-mode on",
  ]);
  const rareAction = () =>
    mode === RECONFIG
      ? `c2: reconfig members ${dice.one(["1,2", "2,3", "1,2,3"])}`
      : dice.one([`slow-disk ${dice.one(servers)} ${dice.one([7, 600])}s`, "isolate c1 for 7s"]);
  const actions = Array.from({ length: 12 }, () => [
    // A torn write fails the script if no write is pending.
    dice.below(10) === 0
      ? rareAction()
      : randomAction(dice, servers, ["c1", "c2"]).replace(/^torn-write/, "power-off"),
    `advance ${dice.one([1, 15, 40, 250, 1000, 4000, 9000])}ms`,
  ]);
  return [
    SCRIPT_HEADER,
    `given servers ${servers.length}`,
    `given seed ${seed}`,
    mode,
    "given established",
    "c1: connect all timeout 6s",
    "c2: connect 3,2",
    "c1: lock /l",
    "advance 300ms",
    ...actions.flat(),
  ].join("\n");
}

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
