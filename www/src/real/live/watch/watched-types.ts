// The document of `GET /live/status` under `zablab watch` (docs/reference/watching.md).
import type { Hex, Sid } from "../../../engine/types";

/** The answers of a ZooKeeper server to `srvr`. */
const MODES = ["leader", "follower", "observer", "standalone", "read-only", "not-serving"] as const;
export type Mode = (typeof MODES)[number];

/** Why there is no such answer. */
export type Silence =
  | "unresolved"
  | "refused"
  | "unreachable"
  | "silent"
  | "closed"
  | "tls-failed"
  | "not-whitelisted"
  | "not-zookeeper";

export const isMode = (state: Mode | Silence | null): state is Mode =>
  MODES.some((mode) => mode === state);

export type WatchedServer = {
  address: string;
  id: Sid | null;
  observer: boolean;
  state: Mode | Silence;
  /** Why the server has no role, in English. */
  problem: string | null;
  zxid: Hex | null;
  /** Null unless the server leads, or its zxid has the leader's epoch. */
  epoch: number | null;
  /** A lower bound, in transactions. */
  lag: number | null;
  znodes: number | null;
  connections: number | null;
  outstanding: number | null;
  version: string | null;
};

export type Member = {
  id: Sid;
  host: string;
  observer: boolean;
  group: number | null;
  weight: number | null;
  /** Whether one of the watched addresses is known to be this member's. */
  listed: boolean;
};

export type Timeouts = {
  tickMs: number;
  initLimit: number | null;
  syncLimit: number | null;
  minSessionTimeoutMs: number;
  maxSessionTimeoutMs: number;
};

/** `state` is null while the server was not asked, and `epoch` unless it leads. */
export type Condition = { state: Mode | Silence | null; epoch: number | null };

/** Servers are indexes into `servers`, and times are Unix times in milliseconds. */
export type Change = {
  server: number;
  at: number;
  from: Condition;
  to: Condition;
  succeeds: { server: number; epoch: number; withinMs: number } | null;
};

export type Verdict =
  | "serves"
  | "standalone"
  | "no-leader"
  | "too-few-followers"
  | "not-one-ensemble"
  | "unknown";

export type Watched = {
  source: "watch";
  allowsWrites: boolean;
  /** An address. */
  leader: string | null;
  epoch: number | null;
  quorum: { verdict: Verdict; serving: number; voters: number };
  servers: WatchedServer[];
  members: Member[] | null;
  timeouts: Timeouts | null;
  loginError: string | null;
  /** `initial` has the condition of each server at `since`. `dropped` counts earlier changes. */
  timeline: { since: number; initial: Condition[]; dropped: number; changes: Change[] };
};
