// Endings, their causes and the run without a cause, on the real simulator.
import { readFile } from "node:fs/promises";

import { afterEach, beforeAll, expect, test } from "vitest";

import { CauseSearch } from "../src/engine/model/cause-search.svelte";
import { Lab } from "../src/engine/model/lab.svelte";
import { pictureAt } from "../src/engine/model/picture";
import { SCRIPT_HEADER } from "../src/engine/model/presets";
import { captionOf } from "../src/i18n/caption";
import { differenceRoute } from "../src/i18n/differences";
import { fullCaptionOf } from "../src/i18n/ending";
import { LANGUAGES } from "../src/i18n/language";
import { setLanguage } from "../src/i18n/t.svelte";
import { detailsOf, listText, phraseText } from "../src/lab/inspector/causes/wording";
import { placeTicks } from "../src/lab/timeline/label-layout";
import { defined } from "./support/defined";
import { played } from "./support/played";
import { loadCore, realPort } from "./support/real";

const docs = (path: string) => readFile(new URL(`../../docs/${path}`, import.meta.url), "utf8");
const LOST_WRITE = await docs("examples/lost-write.txt");
const scriptOf = (lines: string) => [SCRIPT_HEADER, ...lines.split("; "), ""].join("\n");
const SERVING = "given established; c1: connect 3; advance 1s";

beforeAll(loadCore);
afterEach(() => setLanguage("en"));

/** Opens a script at its end, and finds the causes of its ending. */
async function explain(script: string) {
  const lab = new Lab(realPort());
  expect(await lab.opener.openPlayed(script), lab.problem?.message).toBe(true);
  await lab.player.reach(lab.preparedSteps);
  lab.player.seekPosition(lab.preparedSteps);
  const search = new CauseSearch(lab);
  await search.ask(defined(search.questionAtCursor()));
  const scene = defined(lab.stepPicture);
  return {
    lab,
    search,
    scene,
    texts: search.causes.map(({ phrase }) => phraseText(scene, phrase)),
  };
}

/** Returns the captions of a script's key moments. */
async function keyCaptions(lines: string) {
  const { record } = await played(scriptOf(lines));
  const drawn = { heartbeats: false, reducedMotion: false, narrates: "phase" } as const;
  return record.keyMoments(record.length).map(({ position }) => {
    const picture = defined(pictureAt(record, { branch: 0, position, fraction: 0 }, drawn));
    return captionOf(picture).text;
  });
}

test("a lost write is stated with its three causes, and the slow link is none of them", async () => {
  const { search, scene, texts } = await explain(LOST_WRITE);
  expect(fullCaptionOf(scene)).toContain(
    "C1's create /a is lost, although C1 got OK. S1 and S2 formed a quorum, and neither had that write.",
  );
  expect(texts).toEqual(["S1 crashed", "S2 and S3 crashed", "S2's disk was wiped"]);
  const state = search.current?.state;
  const explanation = defined(state?.is === "done" ? state.explanation : null);
  expect(listText(scene, explanation, "irrelevant")).toContain("The delay from S1 to S3");

  for (const language of LANGUAGES) {
    await setLanguage(language);
    for (const cause of search.causes) expect(detailsOf(scene, cause)).toMatch(/^[^{}]*S\d[^{}]*$/);
  }
});

test("the run without a cause is a named branch that keeps the write", async () => {
  const { lab, search } = await explain(LOST_WRITE);
  const { position } = lab;
  await search.runWithout(defined(search.causes[2]), "without the wipe");
  expect(lab.lanes.find(({ current }) => current)?.name).toBe("without the wipe");
  expect(lab.stepPicture?.ending).toBeNull();
  expect(await lab.queries.check("exists(1, /a) and exists(2, /a)", lab.cursor)).toBe(true);
  expect(search.causes).toEqual([]);

  await search.leaveTrial();
  expect(lab.cursor).toMatchObject({ branch: 0, position });
  expect(search.causes).toHaveLength(3);
});

test("the run without a bug is a new run, and the original can be reopened", async () => {
  const { lab, search } = await explain(
    scriptOf(`given bug M32; ${SERVING}; c1: create /a; advance 1s`),
  );
  await search.runWithout(defined(search.causes[0]), "without the bug");
  expect([lab.bugs, lab.stepPicture?.ending, search.trial?.original]).toEqual([[], null, null]);
  await search.leaveTrial();
  expect(lab.bugs).toEqual(["M32"]);
});

test("a cancelled search has no result, and an action outdates a result", async () => {
  const { lab, search } = await explain(LOST_WRITE);
  const question = defined(search.questionAtCursor());
  const asking = search.ask(question);
  search.cancel();
  await asking;
  expect(search.current?.state).toEqual({ is: "cancelled" });

  await search.ask(question);
  expect(search.causes).toHaveLength(3);
  expect(search.hasAsked(question)).toBe(true);
  await lab.edits.act("crash 1");
  expect(search.current).toBeNull();
});

test("an outage that ends within a second has no ending", async () => {
  const endings = async (wait: string) => {
    const lines = `${SERVING}; crash 1,2; advance ${wait}; start 1,2; advance 3s`;
    const { pictures } = await played(scriptOf(lines));
    return [...new Set(pictures.flatMap(({ ending }) => ending?.kind ?? []))];
  };
  expect(await endings("300ms")).toEqual([]);
  expect(await endings("3s")).toEqual(["no-quorum"]);
});

test("a retry loop keeps its wording", async () => {
  const lines = "given accepted-epoch 2: 7; start 1,3; advance 1s; start 2; advance 16s";
  const { pictures } = await played(scriptOf(lines));
  const start = pictures.findIndex(({ ending }) => ending?.kind === "retry-loop");
  expect(start).toBeGreaterThan(0);
  expect(new Set(pictures.slice(start).map(({ ending }) => ending)).size).toBe(1);
});

test.each([
  [
    `${SERVING}; fill-disk 1,2; c1: create /a; advance 1s`,
    "S1 halts: its disk is full. The same goes for S2.",
  ],
  [`${SERVING}; partition 1->2; partition 3->1; advance 1s`, /S1.*S2.*\. .*S3.*S1/],
  [
    `${SERVING}; crash 1,2; flip-byte 1 current-epoch at 0; wipe 2; advance 1s; start 1,2`,
    /S1 cannot use its disk.*S2 starts/,
  ],
])("simultaneous events share a caption: %s", async (lines, expected) => {
  expect(await keyCaptions(lines)).toContainEqual(expect.stringMatching(expected));
});

test("a caption about a difference from ZooKeeper links to a section of the manual", async () => {
  const { pictures } = await played(scriptOf(`${SERVING}; fill-disk 1; c1: create /a; advance 1s`));
  const routes = pictures.flatMap(({ frame }) => differenceRoute(frame.narration) ?? []);
  expect(routes).toEqual(["#/learn/manual/run/differences/disks-and-pauses"]);
  expect(await docs("run/differences.md")).toMatch(
    /## Election and Zab\n[^]*## Disks and pauses\n[^]*## The lab's clients\n/,
  );
});

test.each([200, 1000])("the numbers of simultaneous causes do not overlap in %i px", (width) => {
  const ticks = [1, 2, 3, 4].map((cause) => {
    return { x: width - 5, time: "1 s", label: "Crash S1", priority: 5, cause };
  });
  const placed = placeTicks(ticks, width, (text) => 7 * text.length, 12);
  expect(placed.map(({ cause }) => cause)).toEqual([1, 2, 3, 4]);
  placed.forEach(({ x, room }, index) => {
    expect(x + room).toBeLessThanOrEqual(placed[index + 1]?.x ?? width);
  });
});
