// Playlists and hand-in codes: their encoding, the variants, the marks and the CSV.
import { deflateRawSync, inflateRawSync } from "node:zlib";

import * as fc from "fast-check";
import { beforeEach, describe, expect, test } from "vitest";

import { isCorrect } from "../../src/lab/exercise/wording";
import { isLesson, loadLesson } from "../../src/course/lesson/catalogue";
import { Lesson } from "../../src/course/lesson/lesson.svelte";
import { readTextFile } from "../../src/engine/model/storage/run-file";
import { Lab } from "../../src/engine/model/lab.svelte";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { armor } from "../../src/teach/playlist/code-encoding";
import { formatCsv } from "../../src/ui/csv-encoding";
import {
  createDraft,
  deleteDraft,
  listDeleted,
  listDrafts,
  purgeDraft,
} from "../../src/teach/playlist/drafts";
import { encodeHandIn, type HandIn, normalizeId } from "../../src/teach/playlist/hand-in-code";
import { readFiles } from "../../src/teach/playlist/read-paste-or-file";
import { commonMistakes } from "../../src/teach/marking/common-mistakes";
import { markOf } from "../../src/teach/playlist/mark-answer";
import { markStudent } from "../../src/teach/marking/student-marks";
import {
  encodePlaylist,
  exerciseAssignment,
  findPlaylists,
  idOf,
  type Playlist,
} from "../../src/teach/playlist/playlist-format";
import { AnswerSheet } from "../../src/teach/playlist/answer-sheet";
import { type Question, VariantSolver } from "../../src/teach/playlist/variant-solver";
import { TOPICS } from "../../src/course/problem/topics";
import { t } from "../../src/i18n/t.svelte";
import { findHandIns } from "../support/codes";
import { reportOfText } from "../support/report";
import { defined } from "../support/defined";
import { realPort } from "../support/real";
import { fillStorage, openTab } from "../support/tabs";
import { saying } from "../support/wording";

const STUDENTS = Number(process.env["STUDENTS"] ?? 4);

const assignmentOf = (topics: readonly string[]): Playlist => ({
  use: "assignment",
  title: "第3周 <b>",
  items: topics.map((id) => ({ is: "problem", id, seed: 1 })),
});
const newSolver = (): VariantSolver => new VariantSolver(spareCore(realPort()));

const HAND_IN: HandIn = {
  assignment: "abc",
  release: "0.1.0",
  student: "007",
  name: "=李明",
  answers: [{ version: "v", choices: ["first", null, ""], reason: 'zxid "更大"\n😀' }],
};

beforeEach(() => void openTab());

describe("a code", () => {
  const wrap = (text: string, end: string): string => text.replace(/.{5}/g, `$&${end}`);
  const playlist = assignmentOf(["newest-wins"]);

  test.each<[string, (code: string) => BlobPart]>([
    ["in a chat log", (code) => `李明 10:31\n老师好：${code}。thanks 2`],
    ["wrapped and quoted", (code) => wrap(code, "\r\n> ")],
    ["quoted-printable", (code) => wrap(code, "=\r")],
    ["with invisible characters", (code) => wrap(code, "\u200b\u00ad")],
    ["percent-encoded", (code) => wrap(code, "%20")],
    ["in capitals", (code) => code.toUpperCase()],
    [
      "full-width",
      (code) => code.replace(/./g, (char) => String.fromCharCode(char.charCodeAt(0) + 0xfee0)),
    ],
    ["in UTF-16", (code) => Buffer.from(`\ufeff作业\r\n${code}`, "utf16le")],
    ["in GBK", (code) => Buffer.from(`\xd7\xf7\xd2\xb5${code}`, "latin1")],
  ])("is read %s", async (_, save) => {
    const read = async (code: string): Promise<string> =>
      ((await readTextFile(new Blob([save(code)]))) as { text: string }).text;
    expect(findHandIns(await read(encodeHandIn(HAND_IN))).values).toEqual([HAND_IN]);
    expect(findPlaylists(await read(encodePlaylist(playlist))).values).toEqual([playlist]);
  });

  test("is reported with its line if any character is missing or wrong", () => {
    const code = encodeHandIn(HAND_IN);
    for (let at = "zabhand1".length; at < code.length; at += 1) {
      for (const typo of ["", code[at] === "a" ? "q" : "a"]) {
        const found = findHandIns(`${code}\n\n${code.slice(0, at)}${typo}${code.slice(at + 1)}`);
        // A change to padding bits leaves the content intact.
        if (found.values.length === 2) expect(found.values[1]).toEqual(HAND_IN);
        else expect(found).toEqual({ values: [HAND_IN], damaged: [3], newer: [] });
      }
    }
  });

  test("of a later format, or with the wrong fields, is refused", () => {
    expect(findHandIns(encodeHandIn(HAND_IN).replace("1", "2")).newer).toEqual([1]);
    const invalid = armor("zabplay", { ...playlist, items: [{ is: "run", title: 1 }] });
    expect(findPlaylists(invalid).damaged).toEqual([1]);
  });

  test("in an oversized file is not read", async () => {
    const file = { size: 50e6, arrayBuffer: expect.unreachable } as unknown as File;
    expect((await readFiles([file])).errors.join()).toMatch(
      saying(/input\.too-large$/, { max: 2 }),
    );
  });
});

test("ids that differ in case, width, spaces or dashes are one student", () => {
  const ids = ["ab-12", " AB - 12 ", "ａｂ－１２", "a\u200bb–1\u30002"];
  expect(ids.map(normalizeId)).toEqual(ids.map(() => "AB-12"));
});

test("text stays text in the CSV", () => {
  const cells = [
    "李明",
    "=1+1",
    " ＠a",
    "-2",
    'a,"b"\n',
    "007",
    "202312345678",
    "1:9",
    "2023",
    0.5,
    null,
  ];
  expect(formatCsv([cells])).toBe(
    `\ufeff"李明","'=1+1","' ＠a","'-2","a,""b""\n","'007","'202312345678","'1:9","2023",0.5,\r\n`,
  );
});

// After a change to this file, released codes need their templates in `playlist/released`.
test("the versions of the generated problems are the recorded ones", async () => {
  const solver = newSolver();
  let lines = "";
  for (const topic of TOPICS) {
    const [variant] = await solver.variantsOf(assignmentOf([topic]), "A1");
    lines += `${topic} ${variant?.seed} ${variant?.version}\n`;
  }
  await expect(lines).toMatchFileSnapshot("../fixtures/problem-versions.txt");
});

test(
  "the teacher computes the variants and marks that the student saw",
  { timeout: STUDENTS * 30_000 },
  async () => {
    const [own, teacher, lab] = [newSolver(), newSolver(), new Lab(realPort())];
    const ids = await fc.sample(fc.string({ unit: "grapheme", minLength: 1 }), {
      numRuns: STUDENTS,
      seed: 51,
    });
    const results = new Set<unknown>();
    for (const [n, typed] of ids.entries()) {
      const id = normalizeId(`s${n}${typed}`);
      const topics = [n, n + 11].map((at) => defined(TOPICS.at(-1 - (at % TOPICS.length))));
      const playlist = assignmentOf(topics);
      const sheet = new AnswerSheet(
        idOf(playlist),
        { id, name: "" },
        await own.variantsOf(playlist, id),
      );
      const seen: number[] = [];
      for (const [item, topic] of topics.entries()) {
        const { seed, questions } = defined(sheet.variants[item]);
        let answers = questions.map(({ answer }) => answer);
        if (isLesson(topic)) {
          // The student's page shows the verdict of the lesson player, which has its own run.
          const lesson = new Lesson(lab, await loadLesson(topic), () => undefined);
          await lesson.startPractice(seed);
          await lesson.restoreAnswer("none");
          answers = [defined(lesson.answer)];
          await lesson.close();
        }
        const choices = answers.map((answer, at) => ((n + item + at) % 3 === 0 ? "wrong" : answer));
        for (const [at, choice] of choices.entries()) sheet.choose(item, at, choice);
        seen.push(choices.filter((choice) => choice !== "wrong").length / choices.length);
      }
      const code = defined(findHandIns(encodeHandIn(sheet.handIn)).values[0]);
      const sent = defined(findPlaylists(encodePlaylist(playlist)).values[0]);
      const { items } = markStudent(code, await teacher.variantsOf(sent, code.student));
      expect(items.map(({ variant }) => variant?.seed)).toEqual(
        sheet.variants.map((one) => one?.seed),
      );
      expect(
        items.map(({ mark }) => mark),
        `${id} ${topics.join()}`,
      ).toEqual(seen);
      for (const mark of seen) results.add(mark);
    }
    lab.dispose();
    expect([...results]).toEqual(expect.arrayContaining([0, 1]));
  },
);

test("a reason cannot change after the answer, and a later one is marked as late", async () => {
  const playlist = assignmentOf(["newest-wins", "newest-wins"]);
  const variants = await newSolver().variantsOf(playlist, "A1");
  const sheet = new AnswerSheet(idOf(playlist), { id: "A1", name: "" }, variants);
  sheet.setReason(0, "before");
  for (const item of [0, 1]) {
    sheet.choose(item, 0, "wrong");
    sheet.setReason(item, "after");
  }
  const marked = markStudent(defined(findHandIns(encodeHandIn(sheet.handIn)).values[0]), variants);
  const reasons = marked.items.map(({ answer }) => answer.reason);
  expect(reasons).toEqual(["before", t("mark.late", { reason: "after" })]);
});

test("the many decisions of a drill do not crowd out another item's mistake", async () => {
  const variants = await newSolver().variantsOf(assignmentOf(["acks", "newest-wins"]), "A1");
  const answers = variants.map((variant) => {
    const { version, questions } = defined(variant);
    return { version, choices: questions.map((_, at) => `wrong ${at}`), reason: "" };
  });
  const mistakes = commonMistakes([markStudent({ ...HAND_IN, answers }, variants)], 3);
  expect(mistakes.map(({ item }) => item)).toEqual([0, 0, 1]);
});

test("only a first answer counts, and an answer to another version is not marked", async () => {
  const playlist = assignmentOf(["newest-wins"]);
  const variants = await newSolver().variantsOf(playlist, "A1");
  const variant = defined(variants[0]);
  const right = defined(variant.questions[0]).answer;
  const open = (): AnswerSheet => new AnswerSheet(idOf(playlist), { id: "A1", name: "" }, variants);
  open().choose(0, 0, "wrong");
  open().choose(0, 0, right);
  const first = open().handIn;
  expect(markOf(open().answer(0), variant)).toBe(0);

  const answered = (version: string): HandIn => ({
    ...first,
    answers: [{ version, choices: [right], reason: "" }],
  });
  const [head = [], row] = reportOfText(encodeHandIn(answered("other")), playlist, variants);
  expect(row?.slice(0, 5)).toEqual(["A1", "", null, 1, null]);
  expect(row?.[head.indexOf(t("mark.remarks"))]).toMatch(saying("mark.changed", { items: 1 }));
});

test("an empty answer gets its point if the value is empty", () => {
  const question = { isCorrect: (choice: string) => isCorrect({ answer: "" }, choice) };
  const variant = { version: "v", questions: [question as Question] };
  const marks = ["", null].map((one) =>
    markOf({ version: "v", choices: [one], reason: "" }, variant),
  );
  expect(marks).toEqual([1, 0]);
});

test("a draft can be deleted while the storage is full", () => {
  const name = createDraft(assignmentOf(["locks"]));
  fillStorage();
  deleteDraft(name);
  expect([listDrafts().length, listDeleted().length]).toEqual([0, 1]);
  purgeDraft(name);
  expect(listDeleted()).toEqual([]);
});

test("the codes for an exercise link of an earlier release can be marked", async () => {
  const client = spareCore(realPort());
  const played =
    'given revision 1\ngiven servers 3\ngiven question "Who?"\ngiven answer leader\npartition 1->2\nstart all\n';
  const { link } = defined((await client.ask({ do: "open", played })).exercise);
  const file = Buffer.from(defined(link.split(".")[1]), "base64url");
  const content = inflateRawSync(file.subarray(9)).toString().replace("partition", "cut");
  file.writeUInt32BE(content.length, 5);
  const earlier = Buffer.concat([file.subarray(0, 9), deflateRawSync(content)]);
  const sent = `#/lab/z1.${earlier.toString("base64url")}`;

  const { exercise } = await client.ask({ do: "open", link: sent });
  const handedIn = exerciseAssignment(defined(exercise).link);
  expect(idOf(handedIn)).not.toBe(idOf(exerciseAssignment(sent)));
  expect(await newSolver().findExercise(idOf(handedIn), ["#/lab/z1.x", sent])).toEqual(handedIn);
});
