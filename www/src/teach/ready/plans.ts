// The order and timing of the ready lectures. Their texts are in `en.md` and `zh-CN.md`, by key, and
// the wording of the lessons' steps is in `steps/`. A section `KEY.LECTURE` has what differs in one
// lecture.
import type { LessonId } from "../../course/lesson/catalogue";
import type { Topic } from "../../course/problem/topics";

/** A lesson shows only its `steps`. The class solves a problem on its own devices. */
export type Part = { key: string; minutes: number } & (
  | { is: "slide" | "toy" }
  | { is: "lesson"; id: LessonId; steps: readonly string[] }
  | { is: "scenario"; id: string }
  | { is: "problem"; id: Topic; seed: number; join: true }
);

export type Plan = {
  /** The slides whose keys end in `-goals`, `-rule` or `-summary` are also on the handout. */
  parts: readonly Part[];
  /** For each learning goal, the lessons and stories whose runs show it. */
  goals: readonly (readonly string[])[];
  /** The handout's exercises, as keys of `manual/texts/LANGUAGE/exercises.md`. */
  exercises: readonly string[];
  /** The homework: generated problems, and the key of a written question. */
  problems: readonly Topic[];
  question: string;
};

const slide = (key: string, minutes = 1): Part => ({ is: "slide", key, minutes });
const toy = (minutes: number): Part => ({ is: "toy", key: "toy", minutes });
/** `steps` are separated by spaces. One with a show of hands takes two minutes, and others one. */
const lesson = (id: LessonId, minutes: number, steps: string): Part => ({
  is: "lesson",
  key: id,
  id,
  steps: steps.split(" "),
  minutes,
});

const story = (id: string, minutes: number): Part => ({ is: "scenario", key: id, id, minutes });

const ZAB_GOALS = [["write-path"], ["newest-wins"], ["epochs", "split-brain"]];
const ZAB_EXERCISES = [
  "six-servers",
  "slow-leader-disk",
  "commit-messages-lost",
  "epoch-beats-zxid",
];
const ZAB_PROBLEMS = ["write-path", "newest-wins", "epochs", "uncommitted"] as const;
const NEWEST_WINS = lesson("newest-wins", 7, "votes by-zxid overlap epoch by-epoch");

export const PLANS: Readonly<Record<string, Plan>> = {
  zab: {
    parts: [
      slide("zookeeper"),
      slide("failures"),
      slide("zab-goals"),
      toy(3),
      lesson("majority", 6, "four half-quorum even-split sizes"),
      lesson("write-path", 9, "write proposal before-ack slow-follower who-replies zab"),
      slide("commit-rule"),
      story("startup-election", 5),
      NEWEST_WINS,
      slide("election-rule"),
      { is: "problem", key: "voter", id: "voter", seed: 2, join: true, minutes: 10 },
      slide("break", 5),
      lesson(
        "epochs",
        11,
        "first-vote two-winners elected next-epoch promise same-epoch counted-once synchronization established",
      ),
      story("split-brain", 6),
      slide("epoch-rule", 2),
      lesson(
        "uncommitted",
        11,
        "acknowledged first-view recovered first second-view on-a-follower second on-the-old-leader every-moment",
      ),
      lesson("catching-up", 5, "window slightly-behind trunc repaired"),
      slide("recovery-rule"),
      slide("raft", 2),
      slide("zab-summary", 2),
    ],
    goals: [...ZAB_GOALS, ["uncommitted"]],
    exercises: [...ZAB_EXERCISES, "one-way-partition"],
    problems: ["majority", ...ZAB_PROBLEMS, "catching-up", "voter"],
    question: "zab-question",
  },
  "zab-short": {
    parts: [
      slide("zookeeper"),
      slide("failures"),
      slide("zab-goals"),
      lesson("write-path", 6, "write proposal slow-follower who-replies"),
      slide("commit-rule"),
      NEWEST_WINS,
      slide("election-rule"),
      lesson("epochs", 6, "elected next-epoch promise synchronization established"),
      story("split-brain", 5),
      slide("epoch-rule"),
      story("commit-messages-lost", 5),
      slide("recovery-rule"),
      slide("zab-summary", 2),
    ],
    goals: [...ZAB_GOALS, ["commit-messages-lost"]],
    exercises: ZAB_EXERCISES,
    problems: [...ZAB_PROBLEMS, "majority"],
    question: "zab-question",
  },
  using: {
    parts: [
      slide("zookeeper"),
      slide("failures"),
      slide("using-goals"),
      lesson("why-zookeeper", 7, "workers two-masters znode race standby failover"),
      toy(3),
      lesson("znodes", 9, "tree two-sales blind-write versions conditional-write finish-sale"),
      slide("version-rule"),
      lesson(
        "sessions",
        11,
        "session granted-timeout owned server-crash leader kept client-view back",
      ),
      slide("session-rule"),
      story("one-time-watch", 4),
      lesson("watches", 1, "events"),
      slide("watch-rule"),
      { is: "problem", key: "watch-problem", id: "watches", seed: 1, join: true, minutes: 4 },
      slide("break", 5),
      lesson("stale-reads", 8, "lag lagging-read lagging-server sync waits fresh"),
      slide("read-rule"),
      story("reply-lost", 5),
      lesson("lost-answer", 3, "tag look once"),
      lesson("locks", 10, "simple waiting herd queue handover crash predecessor-gone"),
      slide("lock-rule"),
      story("two-lock-holders", 4),
      lesson("fencing", 5, "late-write token fenced-write"),
      slide("fencing-rule"),
      slide("using-summary", 2),
    ],
    goals: [
      ["znodes"],
      ["sessions", "one-time-watch"],
      ["stale-reads", "reply-lost"],
      ["locks", "two-lock-holders", "fencing"],
    ],
    exercises: [
      "disconnect-or-expiry",
      "monotonic-reads",
      "one-way-partition",
      "fencing-a-paused-master",
    ],
    problems: ["znodes", "sessions", "watches", "stale-reads", "lost-answer", "locks", "fencing"],
    question: "using-question",
  },
};
