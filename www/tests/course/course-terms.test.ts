// The order in which the course introduces its terms.
import { expect, test } from "vitest";

import { isLesson, type LessonId, LESSONS, loadTexts } from "../../src/course/lesson/catalogue";
import { lessonsOf } from "../../src/course/lesson/course-paths";
import type { LessonText } from "../../src/course/lesson/parse-text";
import { SHORT_ROUTES } from "../../src/course/outline/short-routes";

const TERMS = `ACK ACKEPOCH commit committedLog CONNECTIONLOSS DIFF ensemble epoch established
  follower FOLLOWERINFO FOLLOWING fsync heartbeat history invariant leader LEADERINFO LEADING learner
  [Ll]inearizable log LOOKING NEWLEADER observer partition PROPOSAL quorum replica round sequential
  session SNAP snapshot stale synchroniz tick transaction TRUNC UPTODATE voter znode zoo.cfg zxid`;
const JAVA_NAMES =
  /peerEpoch|electionEpoch|logicalclock|outofelection|recvset|peerLastZxid|(min|max)CommittedLog/;

const withoutKey = (item: string): string => item.replace(/^[\w-]+: /, "");

/** The text of each passage that is not behind "Show the rule", in reading order. */
function passagesOf(id: LessonId, { sections }: LessonText): { place: string; text: string }[] {
  return sections.flatMap((section) =>
    [section, ...section.replies.filter(({ kind }) => kind !== "rule")].map(
      ({ heading, body, items, extras, labels, blocks, button }) => ({
        place: `${id}/${section.name}`,
        text: [
          heading,
          body,
          items.map(withoutKey),
          extras,
          labels,
          blocks.map(Object.values),
          button,
        ].join("\n"),
      }),
    ),
  );
}

test("on the Zab path, the first use of a term defines it or links to its definition", async () => {
  const lessons = lessonsOf("zab").map(async (id) => passagesOf(id, (await loadTexts(id)).en));
  const passages = (await Promise.all(lessons)).flat();
  for (const term of TERMS.split(/\s+/)) {
    const use = new RegExp(`\\b${term}`);
    const first = passages.find(({ text }) => use.test(text));
    const marked = first?.text.match(/\*\*.+?\*\*|\[[^\]]+\]\(term:/g) ?? [];
    expect.soft(marked.join(), `${term} in ${first?.place}`).toMatch(use);
  }
});

/** Each term's entry in the glossary, as `lesson/key`, and its uses. */
const ENTRIES: Record<string, RegExp> = {
  "catching-up/snapshot": /snapshot/,
  "catching-up/synchronization": /DIFF/,
  "ensemble/ensemble": /ensemble/,
  "ensemble/replica": /\breplicas?\b/,
  "lost-answer/loss": /CONNECTIONLOSS/,
  "majority/quorum": /quorum/,
  "sessions/heartbeat": /heartbeat/,
  "sessions/session": /session/,
  "sessions/tick": /\btick/,
  "write-path/ack": /\bACKs?\b/,
  "write-path/commit": /COMMIT/,
  "write-path/transaction": /transaction/,
  "write-path/zxid": /zxid/,
  "znodes/tree": /\btree/,
  "znodes/znode": /znode/,
};

test("on a short route, a term from a skipped lesson links to the glossary", async () => {
  // The one-hour route defines its terms itself, which one-hour.test.ts checks.
  for (const route of [SHORT_ROUTES["ten-minutes"], SHORT_ROUTES.election]) {
    const stops = route.map(({ id }) => id);
    const skipped = Object.entries(ENTRIES).filter(
      ([entry]) => !stops.some((stop) => entry.startsWith(`${stop}/`)),
    );
    for (const id of stops.filter(isLesson)) {
      const { sections } = (await loadTexts(id)).en;
      // Every reader sees these passages.
      const passages = sections
        .filter(({ name }) => name !== "practice")
        .flatMap((section) => [section, ...section.replies.filter(({ kind }) => kind === "why")]);
      for (const [entry, use] of skipped) {
        const first = passages.find(({ body }) => use.test(body));
        if (first) expect.soft(first.body, id).toContain(`](term:${entry.split("/")[1]})`);
      }
    }
  }
});

test("the names of Java variables appear only behind Show the rule", async () => {
  for (const id of LESSONS) {
    const passages = Object.values(await loadTexts(id)).flatMap((text) => passagesOf(id, text));
    for (const { place, text } of passages) expect.soft(text, place).not.toMatch(JAVA_NAMES);
  }
});

test("no lesson tells a reader to click, because a touch screen has no mouse", async () => {
  for (const id of LESSONS) {
    for (const { place, text } of passagesOf(id, (await loadTexts(id)).en))
      expect.soft(text, place).not.toMatch(/\bclick/i);
  }
});

test("no count mixes a word with a number, as in “three of 3”", async () => {
  const word = "(two|three|four|five|six|seven|eight|nine)";
  const mixed = new RegExp(`\\b${word} of (the )?[{\\d]|[\\d}] of (the )?${word}\\b`, "i");
  const lessons = LESSONS.map(async (id) => passagesOf(id, (await loadTexts(id)).en));
  const passages = (await Promise.all(lessons)).flat();
  expect(passages.filter(({ text }) => mixed.test(text))).toEqual([]);
});
