// The listings: their references, the lines that runs highlight, and the lines that bugs change.
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";

import { isKey } from "../../src/i18n/t.svelte";
import { ALL_BUGS } from "../../src/engine/model/setups/bugs";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { changeOf } from "../../src/lab/rules/bug-lines";
import { hitsOf, stepsOf } from "../../src/lab/rules/executed-lines";
import { BLOCK, latestExecution } from "../../src/lab/rules/latest-execution";
import {
  linesOf,
  LISTING_NAMES,
  type ListingName,
  listingOf,
  LISTINGS,
} from "../../src/lab/rules/listings";
import { type Row, rowsOf } from "../../src/lab/rules/rows";
import { ruleView } from "../../src/lab/rules/rule-at-step";
import { frame } from "../support/frames";
import { type Played, played, playedFile } from "../support/played";

const script = (lines: string): string => `${SCRIPT_HEADER}\n${lines}\n`;

/** S1 has a higher zxid than S2, and S2 the higher id. */
const NEWER_LOG = `given log 1: (1,1)..(1,4)
given log 2: (1,1)..(1,3)
start 1,2
run until serving(1) or serving(2) or count(LearnerRefused) > 0 within 5s`;

const SIGNS = { ran: "+", false: "x", skipped: "-", none: " " };
const describe = ({ id, mark, current, wrong, values, count }: Row): string =>
  [
    current ? `>${SIGNS[mark ?? "none"]}` : SIGNS[mark ?? "none"],
    wrong ? `wrong ${id}` : id,
    ...values,
    ...(count ? [`${count.have}/${count.need}`] : []),
  ].join(" ");

/** The marked lines of a listing at each step that runs it. */
function traces(run: Played, name: ListingName, bugs: string[] = [], host?: string): string[][] {
  return run.pictures.flatMap((picture) => {
    const [listing] = ruleView(run, picture, bugs, [name], host).listings;
    const rows = listing?.status === "now" ? listing.rows.filter(({ mark }) => mark) : [];
    return rows.length > 0 ? [rows.map(describe)] : [];
  });
}

test.each(LISTING_NAMES)("%s has at most 14 lines, and its Rust function exists", async (name) => {
  const [file, fn] = LISTINGS[name].rust;
  const source = await readFile(new URL(`../../../core/src/${file}`, import.meta.url), "utf8");
  expect(source).toContain(`fn ${fn}(`);
  expect(linesOf(name).length).toBeLessThanOrEqual(14);
});

test("the last execution is found in an earlier block, as a search of every step finds it", async () => {
  const { record, pictures } = await played(script("given servers 3\nstart all\nrun for 1s"));
  const run = pictures.flatMap(({ cursor }) => record.frame(cursor.position) ?? []);
  // Idle steps are inserted, so that a block ends in the middle of the run.
  const idle = Array.from({ length: BLOCK - Math.floor(run.length / 2) }, () => frame(0, 0));
  const frames = [...run.slice(0, 1), ...idle, ...run.slice(1), ...idle, ...idle].map(
    (one, position) => ({ ...one, position }),
  );
  const steps = stepsOf(frames);
  const source = { frameAt: (position: number) => frames[position] };

  const blocks = new Set<number>();
  for (const position of [frames.length - 1, BLOCK + 3, BLOCK, BLOCK - 1]) {
    for (const name of LISTING_NAMES) {
      const step = steps
        .slice(0, position + 1)
        .findLast((one) => hitsOf(one).some(({ line }) => listingOf(line) === name));
      const found = latestExecution(source, position, [name]);
      expect(found?.position, `${name} at ${position}`).toBe(step?.frame.position);
      if (!step || !found) continue;
      expect(found.hits).toEqual(hitsOf(step).filter(({ host }) => host === found.host));
      expect(latestExecution(source, position, [name], undefined, found.position)).toEqual(found);
      expect(
        latestExecution(source, position, [name], undefined, found.position + 1),
      ).toBeUndefined();
      blocks.add(Math.floor(found.position / BLOCK));
    }
  }
  expect(blocks).toEqual(new Set([0, 1]));
});

test("every bug is classified, and each of its wrong lines has a text", () => {
  expect(ALL_BUGS.filter((bug) => !changeOf(bug))).toEqual([]);
  const keys = ALL_BUGS.flatMap(
    (bug) => changeOf(bug)?.wrong?.map((id) => `wrong.${bug}.${id}`) ?? [],
  );
  expect(keys.filter((key) => !isKey(key))).toEqual([]);
});

test("every line runs in some scenario", async () => {
  const files = [
    "elections/stale-election-round",
    "elections/epoch-beats-zxid",
    "epochs/later-epoch-accepted",
    "recovery/old-leader-gets-snap",
    "broadcast/concurrent-writes",
    "sync/sync-diff",
    "sync/sync-snap",
    "sync/sync-trunc-diff",
  ];
  const scripts = [
    NEWER_LOG,
    // S3 is elected without the newer log of S1, which joins before the epoch is accepted.
    `given log 1: (1,1)..(1,4)
given log 2,3: (1,1)..(1,3)
hold 2->3 ACKEPOCH
start 2,3
run until event PacketSent server=2 kind=ACKEPOCH within 5s
start 1
run until event LearnerRefused within 5s`,
    // The tree is large enough for a DIFF from the log on disk.
    `given commit-log-count 2
given log-diff 100
given log 1: (1,1)..(1,395)
given log 2,3: (1,1)..(1,400)
start all
run until serving(1) within 5s`,
  ];
  const runs = [
    ...(await Promise.all(files.map((file) => playedFile(`scenarios/${file}`)))),
    ...(await Promise.all(scripts.map((lines) => played(script(lines))))),
  ];
  const ran = runs
    .flatMap(({ pictures }) => stepsOf(pictures.map(({ frame }) => frame)).map(hitsOf))
    .filter((hits) => hits.length > 0)
    .flatMap((hits) => LISTING_NAMES.flatMap((name) => rowsOf(name, hits)))
    .flatMap(({ id, mark }) => (mark === "ran" ? id : []));
  const reached = new Set(ran);
  expect(LISTING_NAMES.flatMap(linesOf).filter(({ id }) => !reached.has(id))).toEqual([]);
});

test("a vote marks the tests that failed, the deciding line and the branches not taken", async () => {
  const run = await played(script(NEWER_LOG));
  expect(traces(run, "compare", [], "s2")).toContainEqual([
    "+ compare.votes",
    "x compare.epoch 1 = 1",
    ">+ compare.zxid 1:4 > 1:3",
    "- compare.id",
    "- compare.equal",
  ]);
  expect(traces(run, "compare", [], "s1").flat()).toContain(">+ compare.zxid 1:3 < 1:4");
  expect(traces(run, "vote", [], "s2")).toContainEqual([
    "+ vote.looking S1",
    "x vote.older 1 = 1",
    "x vote.newer 1 = 1",
    "- vote.join",
    "- vote.again",
    ">+ vote.adopt S1",
    "- vote.keep",
    "+ vote.record",
    "+ vote.quorum 2/2",
  ]);
});

test("the highlight depends only on the position, so stepping back restores it", async () => {
  const [first, second] = [await played(script(NEWER_LOG)), await played(script(NEWER_LOG))];
  const forward = first.pictures.map((picture) => ruleView(first, picture, []));
  const backward = second.pictures.toReversed().map((picture) => ruleView(second, picture, []));
  expect(backward.toReversed()).toEqual(forward);
  expect(new Set(forward.map(({ listings }) => listings[0]?.name)).size).toBeGreaterThan(3);
});

test("under a wrong order of the fields, the wrong line is highlighted", async () => {
  const run = await played(script(`given bug M54\n${NEWER_LOG}`));
  expect(traces(run, "compare", ["M54"], "s1")).toContainEqual([
    "+ compare.votes",
    "x compare.epoch",
    ">+ wrong compare.zxid",
    "- wrong compare.id",
    "- compare.equal",
  ]);
});

test("a line that a bug changes is never marked as having run", () => {
  const hits = LISTING_NAMES.flatMap(linesOf).map(({ id }) => ({ line: id }));
  const rows = (bugs: string[]): Row[] => LISTING_NAMES.flatMap((name) => rowsOf(name, hits, bugs));
  expect(rows([]).every(({ mark }) => mark === "ran")).toBe(true);
  for (const bug of ALL_BUGS) {
    const { wrong = [], untraced = [] } = changeOf(bug) ?? {};
    const claimed = rows([bug]).filter((row) => row.mark && !row.wrong);
    expect(claimed.filter(({ id }) => [...wrong, ...untraced].includes(id))).toEqual([]);
  }
  expect(rows(["M999"]).filter(({ mark }) => mark)).toEqual([]);
});

test("the older elections and Paxos highlight no line of the election", async () => {
  const udp = await playedFile("scenarios/elections/lost-udp-vote");
  expect([traces(udp, "vote"), traces(udp, "compare")]).toEqual([[], []]);
  expect(traces(udp, "epoch").flat()).toContain(">+ epoch.choose 1");
  const paxos = await playedFile("scenarios/paxos/paxos-one-proposer");
  expect(LISTING_NAMES.flatMap((name) => traces(paxos, name))).toEqual([]);
});
