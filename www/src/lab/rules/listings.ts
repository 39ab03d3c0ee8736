// The eight listings of the protocol's rules. Their text is in `rules.json`, by line id.

export type Line = {
  id: string;
  /** The indentation. A line at depth 0 begins an event handler. */
  depth: number;
  /** `if` begins a chain of alternatives, and `else` continues it. */
  test?: "if" | "else";
  /** True if the handler ends with this line. */
  stops?: true;
};

export type Listing = {
  /** The class, the method and its line in ZooKeeper 3.9.5. */
  java: readonly [string, string, number];
  /** The file in `core/src`, and the function. */
  rust: readonly [string, string];
  lines: readonly Line[];
};

export const LISTINGS = {
  vote: {
    java: ["FastLeaderElection", "lookForLeader", 913],
    rust: ["election/fast.rs", "on_notification"],
    lines: [
      { id: "vote.start", depth: 0 },
      { id: "vote.looking", depth: 0 },
      { id: "vote.older", depth: 1, test: "if", stops: true },
      { id: "vote.newer", depth: 1, test: "else" },
      { id: "vote.join", depth: 2 },
      { id: "vote.again", depth: 2 },
      { id: "vote.adopt", depth: 1, test: "else" },
      { id: "vote.keep", depth: 1, test: "else" },
      { id: "vote.record", depth: 1 },
      { id: "vote.quorum", depth: 1, test: "if" },
      { id: "vote.decide", depth: 2 },
      { id: "vote.settled", depth: 0 },
      { id: "vote.report", depth: 1 },
      { id: "vote.follow", depth: 1, test: "if" },
    ],
  },
  compare: {
    java: ["FastLeaderElection", "totalOrderPredicate", 723],
    rust: ["election/vote_order.rs", "compare_votes"],
    lines: [
      { id: "compare.votes", depth: 0 },
      { id: "compare.epoch", depth: 1, test: "if" },
      { id: "compare.zxid", depth: 1, test: "else" },
      { id: "compare.id", depth: 1, test: "else" },
      { id: "compare.equal", depth: 1, test: "else" },
    ],
  },
  epoch: {
    java: ["Leader", "getEpochToPropose", 1462],
    rust: ["zab/leader/discovery.rs", "choose_epoch"],
    lines: [
      { id: "epoch.report", depth: 0 },
      { id: "epoch.late", depth: 1, test: "if" },
      { id: "epoch.quorum", depth: 1, test: "else" },
      { id: "epoch.choose", depth: 2 },
      { id: "epoch.announce", depth: 2 },
      { id: "epoch.ack", depth: 0 },
      { id: "epoch.ahead", depth: 1, test: "if", stops: true },
      { id: "epoch.accepted", depth: 1, test: "if" },
      { id: "epoch.current", depth: 2 },
      { id: "epoch.synced", depth: 0 },
      { id: "epoch.serve", depth: 1, test: "if" },
    ],
  },
  accept: {
    java: ["Learner", "registerWithLeader", 486],
    rust: ["zab/learner/discovery.rs", "on_leader_info"],
    lines: [
      { id: "accept.register", depth: 0 },
      { id: "accept.info", depth: 0 },
      { id: "accept.newer", depth: 1, test: "if" },
      { id: "accept.persist", depth: 2 },
      { id: "accept.ack", depth: 2 },
      { id: "accept.same", depth: 1, test: "else" },
      { id: "accept.reject", depth: 1, test: "else" },
    ],
  },
  sync: {
    java: ["LearnerHandler", "syncFollower", 780],
    rust: ["zab/leader/sync_plan.rs", "choose_sync"],
    lines: [
      { id: "sync.learner", depth: 0 },
      { id: "sync.same", depth: 1, test: "if" },
      { id: "sync.ahead", depth: 1, test: "else" },
      { id: "sync.window", depth: 1, test: "else" },
      { id: "sync.common", depth: 1, test: "else" },
      { id: "sync.diverged", depth: 1, test: "else" },
      { id: "sync.disk", depth: 1, test: "else" },
      { id: "sync.snap", depth: 1, test: "else" },
      { id: "sync.finish", depth: 1 },
    ],
  },
  adopt: {
    java: ["Learner", "syncWithLeader", 570],
    rust: ["zab/learner/synchronization.rs", "on_new_leader"],
    lines: [
      { id: "adopt.diff", depth: 0 },
      { id: "adopt.trunc", depth: 0 },
      { id: "adopt.snap", depth: 0 },
      { id: "adopt.buffer", depth: 0 },
      { id: "adopt.leader", depth: 0 },
      { id: "adopt.history", depth: 1 },
      { id: "adopt.epoch", depth: 1 },
      { id: "adopt.ack", depth: 1 },
      { id: "adopt.serve", depth: 0 },
    ],
  },
  follow: {
    java: ["Follower", "processPacket", 156],
    rust: ["zab/learner/broadcast.rs", "on_update"],
    lines: [
      { id: "follow.proposal", depth: 0 },
      { id: "follow.log", depth: 1 },
      { id: "follow.ack", depth: 1 },
      { id: "follow.commit", depth: 0 },
      { id: "follow.apply", depth: 1 },
    ],
  },
  commit: {
    java: ["Leader", "tryToCommit", 963],
    rust: ["zab/leader/broadcast.rs", "try_commit"],
    lines: [
      { id: "commit.write", depth: 0 },
      { id: "commit.propose", depth: 1 },
      { id: "commit.own", depth: 1 },
      { id: "commit.ack", depth: 0 },
      { id: "commit.late", depth: 1, test: "if", stops: true },
      { id: "commit.record", depth: 1 },
      { id: "commit.order", depth: 1, test: "if" },
      { id: "commit.quorum", depth: 1, test: "else" },
      { id: "commit.both", depth: 2 },
      { id: "commit.commit", depth: 2 },
      { id: "commit.wait", depth: 1, test: "else" },
    ],
  },
} as const satisfies Record<string, Listing>;

export type ListingName = keyof typeof LISTINGS;
export type LineId = (typeof LISTINGS)[ListingName]["lines"][number]["id"];

export const LISTING_NAMES = Object.keys(LISTINGS) as ListingName[];

export const isListingName = (name: string): name is ListingName => Object.hasOwn(LISTINGS, name);

export const listingOf = (line: LineId): ListingName => line.split(".")[0] as ListingName;

export const linesOf = (name: ListingName): readonly (Line & { id: LineId })[] =>
  LISTINGS[name].lines;

const JAVA_SOURCES =
  "https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum";

export function javaUrl(name: ListingName): string {
  const [file, , line] = LISTINGS[name].java;
  return `${JAVA_SOURCES}/${file}.java#L${line}`;
}

/** Null unless the build sets `VITE_SOURCE_URL` to the address of the repository's files. */
export function rustUrl(name: ListingName): string | null {
  const root: unknown = import.meta.env["VITE_SOURCE_URL"];
  return typeof root === "string" && root ? `${root}/core/src/${LISTINGS[name].rust[0]}` : null;
}
