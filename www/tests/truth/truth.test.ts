// Checks that the sentences of the tooltips, the side panel and the front door are true in the
// simulated world. TRUTH_RUNS=N checks every script, and N random runs of each kind.
import { readdirSync, readFileSync } from "node:fs";

import { afterAll, beforeAll, expect, test, vi } from "vitest";

import { doorCaption } from "../../src/lab/toy/caption";
import { type Frame, REVISION } from "../../src/engine/types";
import type { Args } from "../../src/i18n/format";
import * as i18n from "../../src/i18n/t.svelte";
import { sections } from "../../src/lab/inspector/sections.svelte";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import { sweepOf, thinned } from "../support/part";
import { playedFrames } from "../support/real";
import { recordOf, stepPictureAt } from "../support/step-pictures";
import { randomScript } from "../support/wander";
import { CLIENTS } from "./clients";
import { DOOR } from "./door";
import { MESSAGES } from "./messages";
import { PAXOS } from "./paxos";
import { QUORUMS } from "./quorums";
import { playAtDoor, shippedScripts } from "./runs";
import { SERVERS } from "./servers";
import { type Show, showSidePanel, showTooltips, showViolations } from "./surfaces";
import { type Claim, type Condition, World } from "./world";

const IS_FULL = "TRUTH_RUNS" in process.env;
const FIRST_SEED = Number(process.env["TRUTH_SEED"] ?? 1);
const SEEDS = Array.from(
  { length: Number(process.env["TRUTH_RUNS"] ?? 8) },
  (_, at) => FIRST_SEED + at,
);
/** The small sample has one of this many shipped scripts. */
const SCRIPT_STRIDE = IS_FULL ? 1 : sweepOf({ short: 100, whole: 20 });
/** The scripts in which a sentence has been false. */
const REGRESSIONS =
  /script-reconnect|script-queue|paused-leader|unused-epoch|watch-events|script-range|fsync-failure/;
/** A server joins a round and switches its vote again, all in one step. */
const QUEUED_VOTES_SEED = 2029;
/** Longer scripts repeat a write or an election. */
const STEPS_MAX = IS_FULL ? 1500 : 600;
const NO_TIMEOUT = { timeout: 0 };

const CONDITIONS: Record<string, Condition> = {
  ...DOOR,
  ...SERVERS,
  ...CLIENTS,
  ...MESSAGES,
  ...QUORUMS,
  ...PAXOS,
};
const SCOPE =
  /^(explain|inspector|door|stage\.(tally|compare|deadline))\.|^pieces\..*\.is$|^stage\.client\.watches$/;

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const ENGLISH = new Map(
  readdirSync(new URL("../../../messages/en", import.meta.url))
    .filter((name) => name.endsWith(".json"))
    .flatMap((name) =>
      Object.entries(JSON.parse(read(`../../../messages/en/${name}`)) as Record<string, unknown>),
    )
    .filter(([key]) => SCOPE.test(key)),
);
const [NO_FACT = [], COPIED = []] = read("unchecked.txt")
  .split(/^#.*$/m)
  .slice(1)
  .map((section) => section.trim().split(/,\s+/));

const t = i18n.t as (key: string, args?: Args) => string;
let sentences: Parameters<typeof t>[] = [];
const reached = new Set<string>();
/** The first counterexample for each key in each run. */
const falsehoods: string[] = [];

beforeAll(async () => {
  // A spy would be several times slower.
  Object.defineProperty(i18n, "t", {
    value: (...call: Parameters<typeof t>) => (sentences.push(call), t(...call)),
  });
  // These sections are about other hosts than the selected one, or have no sentence of their own.
  vi.spyOn(sections, "isOpen").mockImplementation(
    (id) => !["rule", "sessions", "watches", "messages"].includes(id),
  );
});

afterAll(() => {
  vi.restoreAllMocks();
  Object.defineProperty(i18n, "t", { value: t });
  const keys = Object.keys(CONDITIONS);
  const share = (part: number, all: number) =>
    `${part} of ${all} (${Math.round((100 * part) / all)}%)`;
  process.stdout.write(
    `${share(keys.length, ENGLISH.size - NO_FACT.length)} factual sentences have a condition, and ` +
      `${COPIED.length} others repeat a field. The runs reached ${share(reached.size, keys.length)}.\n` +
      (IS_FULL ? `Not reached: ${keys.filter((key) => !reached.has(key)).join(", ")}\n` : ""),
  );
});

type Visitor = (picture: Picture, world: World, record: BranchRecord, show: Show) => void;

function checkFrames(
  name: string,
  frames: Frame[],
  script: string,
  visit: Visitor,
  skips: (frame: Frame) => boolean = () => false,
): void {
  const isCurrent = Number(/^given revision (\d+)/m.exec(script)?.[1] ?? REVISION) === REVISION;
  const hasGroups = /^given (group|weight)/m.test(script);
  const record = recordOf(frames);
  record.close();
  const seen = new Set<string>();
  const refuted = new Set<string>();
  let last: World | undefined;
  for (const world of frames.map((frame) => (last = new World(frame, last)))) {
    const { position, at_us, broken } = world.frame;
    if (broken.length === 0 && skips(world.frame)) continue;
    const { picture } = stepPictureAt(record, position);
    const show: Show = (subject, draw, state) => {
      if (state && seen.size === seen.add(JSON.stringify(state)).size) return;
      sentences = [];
      draw();
      for (const [key, args = {}] of [...sentences]) {
        const condition = CONDITIONS[key];
        if (!condition?.needs.every((need) => need in subject) || refuted.has(key)) continue;
        reached.add(key);
        const times = sentences.filter(([other]) => other === key).length;
        // Spreading subjects of many shapes would take a tenth of the test's time.
        const claim = Object.assign(subject, { world, args, isCurrent, hasGroups, times });
        if (condition.holds(claim as Required<Claim>)) continue;
        const host = subject.server?.sid ?? subject.client?.name ?? subject.session ?? "";
        refuted.add(key);
        falsehoods.push(
          `${key} ${host}: “${t(key, args)}” (${name}, step ${position}, ${at_us} µs)`,
        );
      }
    };
    if (broken.length > 0) showViolations(picture, show);
    // After a violation or with different member lists, there is no single committed history.
    if (broken.length > 0 || world.frame.step?.startsWith("zoo-cfg")) return;
    visit(picture, world, record, show);
  }
}

async function checkScript(name: string, script: string): Promise<void> {
  checkFrames(
    name,
    (await playedFrames(script)).slice(0, STEPS_MAX),
    script,
    (picture, world, record, show) => {
      showTooltips(picture, world, show);
      showSidePanel(picture, world, record, show);
    },
    // Heartbeats only move deadlines.
    ({ noise, sent, position }) => noise && sent.every(({ quiet }) => quiet) && position % 16 !== 0,
  );
}

const takeFalsehoods = (): string[] => falsehoods.splice(0);

test("every sentence has a condition, or is listed in truth/unchecked.txt", () => {
  const decided = [...Object.keys(CONDITIONS), ...NO_FACT, ...COPIED];
  expect(decided.sort()).toEqual([...ENGLISH.keys()].sort());
});

test("a reworded sentence has had its condition reviewed (then run with -u)", async () => {
  const lines = Object.keys(CONDITIONS).map(
    (key) => `${key} ${JSON.stringify(ENGLISH.get(key))}\n`,
  );
  await expect(lines.join("")).toMatchFileSnapshot("wording.txt");
});

test("the sentences are true in lessons and scenarios", NO_TIMEOUT, async () => {
  for (const [name, script] of shippedScripts().filter(
    ([name], at) => at % SCRIPT_STRIDE === 0 || REGRESSIONS.test(name),
  ))
    await checkScript(name, script);
  expect(takeFalsehoods()).toEqual([]);
});

test.each([3, REVISION])(
  "the sentences are true of an isolated or paused leader in revision %i",
  async (revision) => {
    const start = `zablab script 2\ngiven revision ${revision}\nstart all\nadvance 1s\nc1: connect all timeout 6s\nc1: create /lock ephemeral\nc1: exists /a watch\nadvance 200ms`;
    for (const fault of ["isolate 3", "pause 3"])
      await checkScript(fault, `${start}\n${fault}\nadvance 22s`);
    expect(takeFalsehoods()).toEqual([]);
    for (const key of ["inspector.votes.wait", "explain.client.expiring", "explain.role.paused"])
      expect(reached).toContain(key);
  },
);

test("the sentences are true of a read-only server with an uncommitted write", async () => {
  const script = `zablab script 2
given read-only-mode on
given established
c1: connect 3
c1: create /a "old"
advance 1s
isolate 3
c1: set /a "new"
advance 16s
heal
advance 8s`;
  await checkScript("read-only", script);
  expect(takeFalsehoods()).toEqual([]);
  for (const key of ["explain.read.uncommitted", "pieces.tile.truncated.is"])
    expect(reached).toContain(key);
});

test("the sentences are true in random runs", NO_TIMEOUT, async () => {
  for (const seed of [...thinned(SEEDS, 4), QUEUED_VOTES_SEED])
    await checkScript(`seed ${seed}`, randomScript(seed));
  expect(takeFalsehoods()).toEqual([]);
});

test("the front door's captions are true in random play", NO_TIMEOUT, async () => {
  for (const seed of SEEDS) {
    const actions = new Map<number, number | null>();
    const lab = await playAtDoor(seed, (position, returned) => actions.set(position, returned));
    const frames = Array.from(
      { length: lab.position + 1 },
      (_, at) => lab.frameAt(at) ?? [],
    ).flat();
    let returned: number | null | undefined;
    checkFrames(`seed ${seed}`, frames, "", (picture, { frame }, _, show) => {
      if (actions.has(frame.position)) returned = actions.get(frame.position);
      // The steps within an action are never on screen.
      else if (returned === undefined || /^(partition|heal|c1:)/.test(frame.step ?? "")) return;
      show({}, () => doorCaption(picture, returned ?? null));
    });
    lab.dispose();
  }
  expect(takeFalsehoods()).toEqual([]);
  for (const key of ["election", "oneDown", "alone.write", "joining", "caughtUp"])
    expect(reached).toContain(`door.${key}`);
});
