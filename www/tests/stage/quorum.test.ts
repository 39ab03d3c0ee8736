// The pair of quorums of a run, and the exercise with movable sets.
import { expect, test } from "vitest";

import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { canSeparate, MAJORITIES, outcomeOf, resize } from "../../src/stage/quorum/exercise";
import { hasQuorumPair, overlapOf } from "../../src/stage/quorum/overlaps";
import { runFigure } from "../../src/stage/quorum/run-figure";
import { t } from "../../src/i18n/t.svelte";
import LOST_BEFORE_SNAPSHOT from "../fixtures/lost-before-snapshot.txt?raw";
import { played, type Played, playedFile } from "../support/played";

/** The figure at a step, as text. By default that is the last step. */
function describe(run: Played, position = run.pictures.length - 1): string[] {
  const stepPicture = run.pictures[position] ?? null;
  const pair = overlapOf({ stepPicture });
  if (!pair || !stepPicture) return [];
  const { figure, descriptions, verdict } = runFigure(pair, stepPicture.servers);
  return [
    ...figure.bands.map(
      ({ label, start }, index) => `${label}: ${descriptions[index]} from ${start}`,
    ),
    figure.members.map(({ key, holding }) => `${key} ${holding}`).join(", "),
    verdict,
  ];
}

test("the pair appears at the first election after a committed write", async () => {
  const run = await playedFile("scenarios/availability/five-servers-two-crash");
  const first = run.pictures.findIndex((stepPicture) => hasQuorumPair({ stepPicture }));
  expect(first).toBe(run.pictures.findLastIndex(({ frame }) => frame.mark === "elected"));
  expect(describe(run, first)).toMatchSnapshot();
});

test("if half were a quorum, the sets could be disjoint", async () => {
  const run = await played(`${SCRIPT_HEADER}
given servers 4
given bug M30
start all
run until leads(4) and all(s in all: serving(s)) within 20s
c: connect 4 timeout 30s
run until state(c) == CONNECTED within 5s
partition 1,2 from 3,4
c: create /a "1"
run until successes(c) == 1 within 5s
run until role(2) == LEADING within 30s
`);
  expect(describe(run)).toMatchSnapshot();
});

test("an overlap does not help if its server has lost its disk", async () => {
  expect(describe(await playedFile("scenarios/storage/wiped-disk-loses-write"))).toMatchSnapshot();
});

test("a snapshot does not have a write that was lost before it", async () => {
  const run = await played(LOST_BEFORE_SNAPSHOT);
  // The last copy went with a wiped disk, so no server has discarded it.
  expect(run.pictures.at(-1)?.ending?.mechanism).toHaveLength(1);
  expect(describe(run).slice(2)).toEqual([
    "s1 none, s3 missing, s2 none",
    t("quorum.zab.overlap.lost", { servers: "S1 and S3", leader: "S3", value: "1:2", count: 2 }),
  ]);
});

test("in Paxos, the sets accepted the chosen value and promised a later ballot", async () => {
  const run = await playedFile("course/paxos/script");
  expect(
    describe(
      run,
      run.pictures.findIndex(({ frame }) => frame.chosen),
    ),
  ).toEqual([]);
  expect(describe(run)).toMatchSnapshot();
});

test.each([...MAJORITIES])(
  "the exercise agrees with the core that %i servers need %i",
  async (total, size) => {
    const { pictures } = await played(`${SCRIPT_HEADER}\ngiven servers ${total}\n`);
    expect(pictures[0]?.ensemble?.quorum).toBe(size);
  },
);

test("the exercise calls it impossible exactly if no position loses the write", () => {
  for (const total of MAJORITIES.keys()) {
    for (let size = 1; size <= total; size += 1) {
      const apart = resize({ total, size, starts: [0, total] }, total, size);
      expect(outcomeOf(apart, "zab").isLost, `${size} of ${total}`).toBe(canSeparate(apart));
    }
  }
});

test("the exercise crowns the newest log, then the highest id", () => {
  const crowned = (size: number, starts: [number, number]): number | undefined =>
    outcomeOf({ total: 5, size, starts }, "zab").figure.crown;
  expect([crowned(3, [0, 2]), crowned(3, [0, 1]), crowned(2, [0, 3])]).toEqual([2, 2, 4]);
});
