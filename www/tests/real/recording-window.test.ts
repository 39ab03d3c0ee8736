// Recordings with more steps than the page keeps.
import { readFile } from "node:fs/promises";
import { crc32 } from "node:zlib";

import { expect, onTestFinished, test, vi } from "vitest";

import { setLanguage, t } from "../../src/i18n/t.svelte";
import { actionLabel } from "../../src/lab/timeline/action-label";
import { createRecordedLab, type RecordedLab } from "../../src/real/live/recording/recorded-lab";
import { windowAround, WINDOW_STEPS } from "../../src/real/live/recording/long-recording-window";
import { markerText } from "../../src/real/live/recording/wording";
import { LONG } from "../support/part";
import { detailsOf, realPort } from "../support/real";
import { saying } from "../support/wording";

const TIMEOUT_MS = 300_000;
const SLOW = { ...LONG, timeout: TIMEOUT_MS };

/** Encodes a record of server 1 at time 0 (docs/reference/live-formats.md). */
function record(...fields: number[]): number[] {
  const body = Buffer.from([1, 0, ...fields, 0, 0, 0, 0]);
  body.writeUInt32BE(crc32(body.subarray(0, -4)), body.length - 4);
  const escaped = [...body].flatMap((it) => (it >= 0xf5 && it <= 0xf7 ? [0xf7, it - 0x80] : it));
  return [0xf5, ...escaped, 0xf6];
}

const mark = (text: string): Buffer =>
  Buffer.from(record(6, 5 + text.length, ...Buffer.from(`mark ${text}`)));

/** Pauses and resumes the server. */
function steps(count: number): Buffer {
  const pair = Buffer.from([...record(7), ...record(8)]);
  return Buffer.alloc((pair.length * count) / 2, pair);
}

const standalone = await readFile(
  new URL("../../../sim/tests/recordings/standalone.zrec", import.meta.url),
);
/** The first three records, after which the server is running. */
const head = standalone.subarray(
  0,
  [1, 2, 3].reduce((at) => standalone.indexOf(0xf6, at) + 1, 0),
);
const long = Buffer.concat([head, steps(101_000), mark("<b>end</b>")]);

const follow = (lab: RecordedLab, bytes: Buffer): Promise<void> =>
  lab.backend.follow("a", async function* (from) {
    yield new Uint8Array(bytes.subarray(from));
  });

async function open(file: Blob, destination?: Parameters<RecordedLab["backend"]["openFile"]>[2]) {
  const lab = createRecordedLab(realPort());
  expect(await lab.backend.openFile(file, undefined, destination)).toBe(true);
  return lab;
}

test("a race opens at its two requests, with the session names of the report", async () => {
  const file = await readFile(new URL("../../../sim/tests/recordings/race.zrec", import.meta.url));
  const lab = await open(new Blob([file]));
  const here = lab.backend.markers.filter(({ step }) => step === lab.position);
  expect(here.map(({ kind, name, text }) => [kind, name, text])).toEqual([
    ["race", "C", "C's setData /flag → B's setData /flag"],
  ]);
  const names = (it: RecordedLab) => it.picture?.clients.map(({ name }) => name);
  expect(names(lab)).toEqual(["a", "b", "c"]);
  const label = (line: string) =>
    lab.stepPicture && actionLabel(detailsOf(line), null, lab.stepPicture);
  expect(["c2: disconnect", "partition c2 from 1"].map(label)).toEqual([
    t("timeline.action.disconnect", { target: "B" }),
    t("timeline.action.block", { target: "B–S1" }),
  ]);

  expect(await lab.backend.simulateFromHere()).toBe(true);
  const saved = await open((await lab.backend.save()).file);
  expect([saved.backend.mode, names(saved)]).toEqual(["simulated", ["a", "b", "c"]]);
});

test("the messages of a race are named in the reader's language", async () => {
  const file = await readFile(new URL("../../../sim/tests/recordings/race.zrec", import.meta.url));
  const { markers } = (await open(new Blob([file]))).backend;
  await setLanguage("zh-CN");
  onTestFinished(() => setLanguage("en"));
  expect(markers.map((marker) => markerText(marker))).toMatchSnapshot("of the recording");

  const others = [
    ["delay", "the reply to B's getData /a b"],
    ["delay", "B's notification"],
    ["race", "A's delete /a on server 2"],
    ["mark", "B's 2nd create /a is executed, but its reply is lost"],
    ["mark", "session B expires just before A's delete /a"],
    ["mark", "server 2 catches up"],
    ["mark", "Bob's order arrives"],
  ] as const;
  const first = markers[0] ?? expect.unreachable();
  expect(
    others.map(([kind, text]) => `${text} => ${markerText({ ...first, kind, text })}`),
  ).toMatchSnapshot("from English texts");
});

test("a marker is worded from its data, whatever its English text is", async () => {
  await setLanguage("zh-CN");
  onTestFinished(() => setLanguage("en"));
  const empty = { host: null, op: null, n: null, sid: null, message: null, other: null };
  const message = { ...empty, kind: "request", n: 2, op: "create /a arrives" };
  const place = { step: 0, at_us: 0, host: null, session: null, name: null };
  const text = "server 2 catches up";
  const worded = (kind: string): string =>
    markerText({ ...place, kind: "mark", text, phrase: { ...empty, kind, message } });

  expect(worded("loseReply")).toMatch(
    saying("recording.phrase.loseReply", { message: /.*2.*create \/a arrives/ }),
  );
  expect([worded("text"), worded("later-kind")]).toEqual([text, text]);
});

test("a window contains its step, and is as long as the recording allows", () => {
  expect([5, 50_000, 119_000, Infinity].map((step) => windowAround(step, 120_000))).toEqual([
    { from: 0, to: 20_000 },
    { from: 40_000, to: 60_000 },
    { from: 100_000 },
    { from: 100_000 },
  ]);
});

test("a long live recording shows its newest steps", { timeout: TIMEOUT_MS }, async () => {
  const lab = createRecordedLab(realPort());
  await follow(lab, long);
  lab.backend.backToNow();
  expect([lab.backend.stop, lab.backend.steps, lab.position]).toEqual([
    null,
    WINDOW_STEPS,
    WINDOW_STEPS,
  ]);
  await vi.waitFor(
    () =>
      expect(lab.backend.ticks).toEqual([
        { position: WINDOW_STEPS, label: "<b>end</b>", isFault: false },
      ]),
    TIMEOUT_MS,
  );
});

test("a long file opens at any of its parts", SLOW, async () => {
  const file = new Blob([long]);
  const first = await open(file);
  const { summary } = first.backend;
  expect([first.backend.firstStep, first.position, first.backend.stop?.reason]).toEqual([
    0,
    first.backend.markers[0]?.step,
    "end",
  ]);
  if (!summary) return expect.unreachable();
  const middle = await open(file, { summary, step: 50_000, host: null });
  expect(middle.backend.firstStep + middle.position).toBe(50_000);
  await middle.edits.act("crash all");
  const saved = await open((await middle.backend.save()).file);
  expect([saved.backend.firstStep, saved.cursor]).toEqual([
    middle.backend.firstStep,
    middle.cursor,
  ]);
});

test("a full window waits for its branches", SLOW, async () => {
  const lab = createRecordedLab(realPort());
  await follow(lab, Buffer.concat([head, steps(100)]));
  await lab.backend.showStep(50);
  await lab.backend.simulateFromHere();
  const reading = follow(lab, long);
  await vi.waitUntil(() => lab.backend.waitsWith === "window", TIMEOUT_MS);
  expect([lab.backend.mode, lab.backend.firstStep, lab.backend.stop]).toEqual([
    "simulated",
    0,
    null,
  ]);
  lab.backend.backToNow();
  await reading;
  expect([lab.backend.mode, lab.backend.hasBranches, lab.backend.steps]).toEqual([
    "present",
    false,
    WINDOW_STEPS,
  ]);
});
