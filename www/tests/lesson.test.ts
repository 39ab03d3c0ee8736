// The lessons as they are written, and the player: the core has the answers, and says whether a task is done.
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";

import { encodeSheet, commonMistakes, type Sheet, findSheets } from "../src/course/code";
import { setLanguage } from "../src/i18n/t.svelte";
import { openLesson } from "../src/lesson";
import { cardOf, LESSONS } from "../src/lesson/catalogue";
import { fill, generatePractice } from "../src/lesson/practice";
import { forget, resumePoint, results, serializeResult, visit } from "../src/lesson/progress";
import { parseLesson } from "../src/lesson/text";
import { Lab } from "../src/model/lab.svelte";
import { proofOf, SEEDS } from "../tools/proof";
import { loadCore, realPort } from "./support/real";

beforeAll(loadCore);

test("every folder with words is in the course", () => {
  const folders = Object.keys(import.meta.glob("../../lessons/*/en.md")).map((path) => path.split("/").at(-2));
  expect(folders.sort()).toEqual([...LESSONS].sort());
});

test.each(LESSONS)("%s has a prediction, a goal and practice in both languages, within 8 minutes", async (id) => {
  const { faults, card } = await proofOf(id, SEEDS);
  expect(faults).toEqual([]);
  const { minutes, ...words } = cardOf(id);
  expect(card, `npm run lesson -- ${id}`).toMatchObject(words);
  // Another word in a told sentence may tip the rounding.
  expect(Math.abs(card.minutes - minutes), `npm run lesson -- ${id}`).toBeLessThanOrEqual(1);
}, 120_000);

describe("the files of a lesson", () => {
  const ASKS = "predict practice up({a}) after up({b}) within 1s as true=yes false=no";

  test("draw the same for a seed, and in time all that they allow", () => {
    const file = `# draw n: 2 3\n# draw a b: 1..{n}\n${ASKS}\n`;
    expect(generatePractice(file, 7)).toEqual(generatePractice(file, 7));
    const draws = new Set(Array.from({ length: 99 }, (_, seed) => [...generatePractice(file, seed).drawn.values()].join("")));
    expect([...draws].sort()).toEqual(["212", "221", "312", "313", "321", "323", "331", "332"]);
    expect(fill("{a+1} {a-b} {c} multi { x }", new Map([["a", "5"], ["b", "2"], ["c", "set"]]))).toBe("6 3 set multi { x }");
  });

  test("are refused with the place that is wrong", () => {
    expect(() => generatePractice(`# draw a b: 1\n${ASKS}`, 1)).toThrow("no value is left for b");
    expect(() => generatePractice(`# draw a: 1\n${ASKS}`, 1)).toThrow("{b}: expected a name that is drawn");
    expect(() => generatePractice("start all", 1)).toThrow('"start all": expected "predict practice');
    expect(() => parseLesson("## q1\n@tab logs")).toThrow('"@tab logs" under "## q1"');
  });
});

describe("the player", () => {
  /** Animation frames by hand. */
  let frames: ((now: number) => void)[] = [];
  let now = 0;
  beforeEach(async () => {
    frames = [];
    vi.stubGlobal("requestAnimationFrame", (frame: (now: number) => void) => frames.push(frame));
    vi.stubGlobal("cancelAnimationFrame", () => { frames = []; });
    forget();
    await setLanguage("en");
  });
  afterEach(() => vi.unstubAllGlobals());

  const begun = async (address: string) => {
    const lab = new Lab(realPort());
    const open = await openLesson(lab, `#/lesson/${address}`);
    if (!open) throw new Error(lab.problem?.message);
    const { lesson } = open;
    lab.setSpeed(4);
    lab.play();
    /** Plays until time stands still, and says where. */
    const stop = async (): Promise<string> => {
      do {
        now += 100;
        for (const frame of frames.splice(0)) frame(now);
        await new Promise(setImmediate);
        lesson.see();
      } while (lesson.moving || lab.playing);
      return `${lesson.part?.name} ${lesson.phase}`;
    };
    await stop();
    return { lab, lesson, stop };
  };

  test.each(LESSONS)("stands still at each part of %s, and at each why", async (id) => {
    const { lab, lesson, stop } = await begun(id);
    for (const part of lesson.parts) {
      expect([await stop(), lesson.isLeft]).toEqual([`${part.name} reads`, false]);
      if (part.name === "end") break;
      // Where nothing happens by itself, the branch of a task begins with a step that does nothing.
      expect(lab.cursor.position - (lab.picture?.frame.step === "wait 1us" ? 1 : 0)).toBe(part.position);
      if (part.is === "question") lesson.say("anything");
      if (part.is === "task") lesson.show();
      if (part.is !== "mark") expect(await stop()).toBe(`${part.name} why`);
      // The transport's button does what the card's does.
      lab.play();
      if (lab.atEnd) lesson.goOn();
    }
  });

  test("goes back and on at once, and the first answer counts", async () => {
    const { lab, lesson, stop } = await begun("el-1/q2");
    for (const said of ["takes-over", "follows"]) {
      lesson.say(said);
      lesson.goOn();
      expect([lesson.phase, lesson.answer]).toEqual(["why", "follows"]);
      await stop();
      expect(lab.picture?.servers[2]?.up?.role).toBe("Following");
      void lesson.goBack();
      expect([lesson.phase, lesson.said]).toEqual(["reads", null]);
      await stop();
      expect(lab.picture?.servers[2]?.up?.role).toBe("Looking");
    }
    expect(results().map(serializeResult)).toEqual(["el-1:q:q2:0:1:takes-over"]);
  });

  test("leaves a task to the reader, who may spoil it and start over", async () => {
    const { lab, lesson, stop } = await begun("el-1/g1");
    for (let steps = 0; steps < 5; steps += 1) await lab.stepForward();
    expect([await stop(), lab.picture?.servers[1]?.up?.role]).toEqual(["g1 reads", "Leading"]);
    await lab.act("crash 3");
    await lesson.resume();
    await lab.act("crash 2");
    expect([await stop(), lesson.solved, lab.picture?.servers[2]?.up?.role]).toEqual(["g1 why", true, "Leading"]);
    expect(results().map(serializeResult)).toEqual(["el-1:t:g1:1:1:"]);
  });

  test("hurries to the moment in which a task is done, and does not do it for the reader", async () => {
    const { lab, lesson } = await begun("el-1/g1");
    await lesson.hurry();
    expect([lesson.part?.name, lesson.solved]).toEqual(["g1", false]);
    await lab.act("crash 2");
    await lesson.hurry();
    expect([lesson.solved, lab.playing, lab.picture?.frame.mark]).toEqual([true, false, "established"]);
  });

  test("counts each practice, and finds back from it to the lesson's run", async () => {
    const { lab, lesson, stop } = await begun("el-1/practice/5");
    lesson.say(lesson.answer ?? "");
    expect(await stop()).toBe("practice why");
    await lesson.practise(6);
    lesson.say("anything");
    await stop();
    expect(results().map(serializeResult)).toEqual(["el-1:p:practice:1:2:"]);
    await lesson.goBack();
    expect([lesson.part?.name, lab.way, lesson.run]).toEqual(["end", lesson.part?.position, lab.runs]);
  });

  test("says which parts there are, and remembers where to go on", async () => {
    expect((await begun("el-1/q9")).lab.problem?.message).toMatch(/no part “q9”.* q1, /);
    visit("el-1", "q1");
    expect(resumePoint()?.address).toBe("#/lesson/el-1/q1");
    visit("el-1", "end");
    expect(resumePoint()?.address).toBe("#/lesson/zb-3");
  });
});

test("answer codes are found in a mail, and a damaged one is named by its line", () => {
  const sheet = (name: string, said: string): Sheet =>
    ({ name, finished: ["el-1"], results: [{ lesson: "el-1", kind: "question", part: "q2", well: said ? 0 : 1, tries: 1, said }] });
  const [li, ada] = [sheet("李明", "takes-over"), sheet("Ada L.", "")];
  const mail = `Mine: ${encodeSheet(li).replace(/.{30}/, "$&\n")} Thanks.\n${encodeSheet(ada).slice(0, -9)}\n${encodeSheet(ada)}, ${encodeSheet(ada)}`;
  expect(findSheets(mail)).toEqual({ sheets: [li, ada], damaged: [3] });
  expect(commonMistakes([li, ada])).toEqual([{ lesson: "el-1", part: "q2", said: "takes-over", count: 1, of: 2 }]);
});
