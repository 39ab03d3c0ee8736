// What a `@focus` emphasizes. declared-focus.test.ts checks that of every story and lesson.
import { beforeAll, expect, test } from "vitest";

import { hostNamed } from "../../src/course/lesson/introduced-parts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { Variables } from "../../src/engine/types";
import { choiceFor } from "../../src/engine/model/reruns/sweep-choice";
import { focusedHosts } from "../../src/stage/dimming";
import { buildScene } from "../../src/stage/ensemble/scene";
import { parseFocus, resolveFocus } from "../../src/stage/focus";
import { NO_SUBJECT, withFocusInView } from "../../src/stage/subject";
import { undrawnFocus } from "../../tools/focus/undrawn";
import { defined } from "../support/defined";
import { playedFile } from "../support/played";

const STAGE = { width: 1000, height: 440, corners: [0, 0], present: false, path: null } as const;

/** S3 is down, and S1 and S2 have logged 2:1. */
let picture: Picture;
beforeAll(async () => {
  picture = defined((await playedFile("scenarios/recovery/leader-crashes")).pictures.at(-1));
});

const focusOf = (line: string) =>
  resolveFocus(parseFocus(line.split(" ")), (name) => hostNamed(name, picture));

test("the names in a text dim and frame nothing", () => {
  const subject = { ...NO_SUBJECT, hosts: new Set(["s1"]), zxids: ["2:1"] };
  const scene = buildScene(picture, { ...STAGE, subject });
  expect(focusedHosts(subject).size).toBe(0);
  expect(scene?.highlights).toEqual([]);
  expect(JSON.stringify(scene?.hosts)).not.toMatch(/"alpha":0/);
});

test("an applied entry is pale, unless a text names it", () => {
  const fullTiles = (zxids: string[]): number => {
    const scene = buildScene(picture, { ...STAGE, subject: { ...NO_SUBJECT, zxids } });
    return JSON.stringify(scene?.hosts).split('"fill":"lip-e2"').length - 1;
  };
  expect([fullTiles([]), fullTiles(["2:1"])]).toEqual([0, 2]);
});

test("emphasis does not use the color of the keyboard's focus", () => {
  const subject = withFocusInView(NO_SUBJECT, focusOf("S1 S1->S2 2:1"));
  const { spots, highlights } = defined(buildScene(picture, { ...STAGE, subject }));
  expect(JSON.stringify(spots)).toContain('"glow"');
  expect(JSON.stringify([spots, highlights])).not.toContain('"ring"');
});

test.each([
  ["S1", 0],
  ["2:1", 2],
  ["S1 2:1", 1],
  ["C1 2:1", 2],
  ["epochs", 3],
])("@focus %s draws %i frames", (line, count) => {
  const subject = withFocusInView(NO_SUBJECT, focusOf(line));
  expect(buildScene(picture, { ...STAGE, subject })?.highlights).toHaveLength(count);
});

test("the ends of a link are not dimmed, and a link alone dims no host", () => {
  expect([...focusedHosts({ focus: focusOf("S2 S2->S1") })]).toEqual(["s2", "s1"]);
  expect(focusedHosts({ focus: focusOf("S2->S1") }).size).toBe(0);
});

test.each([
  ["servers", ["S9", "7:7", "/none", "votes"]],
  ["logs", ["S9", "S1->S2", "7:7", "/none", "epochs", "votes"]],
] as const)("the build finds what the %s view does not draw", (view, undrawn) => {
  const focus = ["S1", "S9", "S1->S2", "2:1", "7:7", "/none", "epochs", "votes"];
  const screen = { name: "", focus, view, picture, options: { path: null }, listsCalls: false };
  expect(undrawnFocus(screen)).toEqual(undrawn);
});

test.each([
  [{}, 2],
  [{ preferredFault: "crash" }, 1],
  [{ preferredFault: "first crash" }, 0],
  [{ preferredFault: "pause" }, 2],
  [{ preferredFault: "crash", fault: 1 }, 0],
])("What if? with %o opens on fault %i", (topic, fault) => {
  const faults = ["crash", "crash", "drop"].map((keyword, index) => ({
    keyword,
    first: index + 1,
  }));
  expect(choiceFor(topic, { faults } as Variables, 9)).toEqual({ fault });
});

test.each([
  [{}, "session-timeout", { value: "session-timeout" }],
  [{ about: "holders" } as const, "sync-limit", { value: "session-timeout" }],
  [{ fault: 1 }, "session-timeout", { value: "duration", fault: 0 }],
  [{}, "sync-limit", { value: "duration", fault: 0 }],
])("Try every value with %o and the suggestion %s varies %o", (topic, suggested, choice) => {
  const values = [
    { name: "sync-limit", fault: null },
    { name: "session-timeout", fault: null },
    { name: "duration", fault: 0 },
  ];
  const variables = { faults: [{ first: 1 }], values, suggested } as Variables;
  expect(choiceFor({ ...topic, value: "any" }, variables, 9)).toEqual(choice);
});
