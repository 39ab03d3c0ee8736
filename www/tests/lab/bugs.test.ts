// The page's known bugs match the simulator's, and playback stops where one violates an invariant.
import { readdir, readFile } from "node:fs/promises";
import { expect, test } from "vitest";

import { bugSetup } from "../../src/engine/model/setups/bug-setups";
import { ALL_BUGS } from "../../src/engine/model/setups/bugs";
import { openBug, scriptOfBug } from "../../src/lab/bugs/scripts";
import { bugSentence } from "../../src/i18n/bugs";
import { Lab } from "../../src/engine/model/lab.svelte";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { t } from "../../src/i18n/t.svelte";
import { drawFrames, stubFrames } from "../support/animation-frames";
import { realPort } from "../support/real";
import { said } from "../support/wording";

const ROOT = new URL("../../../", import.meta.url);
const read = (path: string): Promise<string> => readFile(new URL(path, ROOT), "utf8");

test("each bug has a sentence among the page's messages", () => {
  expect(ALL_BUGS.filter((bug) => !bugSentence(bug))).toEqual([]);
  expect(bugSentence("M31")).toBe(t("bug.M31"));
});

test("each bug that has a script can be watched", async () => {
  const files = (await readdir(new URL("lessons", ROOT), { recursive: true })).filter((file) =>
    /^(scenarios|course.finding-bugs|challenges.vote-order).*\.txt$/.test(file),
  );
  const scripts = await Promise.all(files.map((file) => read(`lessons/${file}`)));
  const shown = new Set(scripts.flatMap((script) => /^given bug (\w+)/m.exec(script)?.[1] ?? []));
  expect(ALL_BUGS.filter(scriptOfBug).sort()).toEqual([...shown].sort());
});

test("each bug has a valid ensemble", async () => {
  const core = spareCore(realPort());
  for (const bug of ALL_BUGS) {
    const { script, actions } = bugSetup(bug);
    expect(
      (await core.ask({ do: "open", played: `${script}${actions.join("\n")}\n` })).view.bugs,
    ).toEqual([bug]);
  }
});

test("an address without a script reports the reason", async () => {
  const lab = new Lab(realPort());
  expect([await openBug(lab, "#/bug/M99"), lab.problem?.message]).toEqual([
    false,
    expect.stringContaining("M99"),
  ]);
  expect([await openBug(lab, "#/bug/m42"), lab.problem?.message]).toEqual([
    false,
    said("bugs.noScript", { bug: "M42" }),
  ]);
});

test("playback stops once for each harm, and can continue", async () => {
  stubFrames();
  const lab = new Lab(realPort());
  await openBug(lab, "#/bug/M02");
  lab.player.setSpeed(4);
  let now = 0;
  // Z10 is violated in between, but is the same warning as L2.
  for (const invariant of ["L2", "Z11"]) {
    lab.player.play();
    while (lab.playing) {
      now += 100;
      drawFrames(now);
      await new Promise(setImmediate);
    }
    expect(lab.frameAt(lab.cursor.position)?.broken).toMatchObject([{ invariant }]);
    expect([lab.cursor.fraction, lab.resting]).toEqual([0, false]);
  }
  lab.dispose();
});
