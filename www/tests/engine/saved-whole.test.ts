// A user who acts, branches, renames and undoes at random, and then reopens the run in each form.
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import { FREE_PLAY, freePlayScript } from "../../src/engine/model/setups/free-play";
import { linkToFile, readTextFile } from "../../src/engine/model/storage/run-file";
import { unwrapSavedPage, withRoute } from "../../src/engine/model/storage/saved-page";
import { linkQuery } from "../../src/engine/model/storage/share-link-query";
import { stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { thinned } from "../support/part";
import { realPort } from "../support/real";

const PAGE = '<!doctype html><meta name="zablab-route" content=""><title>Zablab</title></html>';
const TITLE = "脑裂 <b> & #1";
const MOVES = ["act", "act", "act", "rewind", "rename", "undo", "redo", "switch"] as const;

let lab: Lab;
beforeEach(async () => {
  stubFrames();
  lab = new Lab(realPort());
  await lab.opener.openAtRest(freePlayScript(FREE_PLAY));
});
afterEach(() => lab.dispose());

const linkOf = async (title: string | null = null): Promise<string> =>
  defined(await lab.queries.exportAs("zlab", title)).text;

/** Everything that the user has made. */
async function work() {
  const { branch, position } = lab.cursor;
  const lanes = lab.lanes.map(({ id, name, parent }) => [id, name, parent?.position]);
  const trace = defined(await lab.queries.exportAs("jsonl")).text;
  return { title: lab.title, branch, position, lanes, trace };
}

async function textOf(file: Blob): Promise<string> {
  const read = await readTextFile(file);
  return "text" in read ? read.text : read.error;
}

test.for(thinned([1, 2, 3, 4, 5], 5))("seed %i: every form has all of the run", async (seed) => {
  const move = fc.tuple(fc.constantFrom(...MOVES), fc.nat(99));
  for (const [name, number] of await fc.sample(fc.noBias(move), { seed, numRuns: 25 })) {
    const lane = defined(lab.lanes[number % lab.lanes.length]);
    if (name === "act") await lab.edits.act(`c1: create /n${number} "x"`);
    if (name === "rewind") lab.player.seekPosition(Math.max(0, lab.position - (number % 3)));
    if (name === "rename") lab.edits.nameBranch(lane.id, `第 ${number} name`);
    if (name === "undo") await lab.edits.undo();
    if (name === "redo") await lab.edits.redo();
    if (name === "switch") await lab.edits.switchBranch(lane.id);
  }
  lab.edits.nameBranch(lab.cursor.branch, "shown");
  lab.opener.setTitle(TITLE);
  const made = await work();
  const { history } = lab.queries.viewState();

  await lab.opener.openAtRest(freePlayScript(FREE_PLAY));
  await lab.opener.openPreviousRun();
  expect(await work()).toEqual(made);
  expect(lab.queries.viewState().history).toEqual(history);

  const link = (await linkOf()) + linkQuery(TITLE, { view: "servers", detail: "" });
  const file = await textOf(linkToFile(await linkOf(TITLE)));
  const page = await textOf(await unwrapSavedPage(new File([withRoute(PAGE, link, TITLE)], "a")));
  for (const form of [link, file, page]) {
    await lab.opener.openAtRest(freePlayScript(FREE_PLAY));
    await lab.opener.openLink(form);
    expect(await work()).toEqual(made);
  }
});

test("Undo takes back the last action of the branch that is shown", async () => {
  const actions = (): string[] => {
    const frames = Array.from({ length: lab.position + 1 }, (_, at) =>
      lab.recording?.record.frame(at),
    );
    return frames.flatMap((frame) => /^crash \d/.exec(frame?.action ?? "") ?? []);
  };
  await lab.edits.act("crash 1");
  const fork = lab.position;
  await lab.edits.act("crash 2");
  lab.player.seekPosition(fork);
  await lab.edits.act("crash 3");

  await lab.edits.switchBranch(0);
  expect(actions()).toEqual(["crash 1", "crash 2"]);
  await lab.edits.undo();
  expect(actions()).toEqual(["crash 1"]);
  await lab.edits.redo();
  expect(actions()).toEqual(["crash 1", "crash 2"]);

  await lab.edits.switchBranch(1);
  expect([actions(), lab.canRedo]).toEqual([["crash 1", "crash 3"], false]);
  await lab.edits.undo();
  expect(actions()).toEqual(["crash 1"]);
});
