// The document of `GET /live/status` (docs/reference/live-formats.md).
import type { Hex, Phase, Role, Sid, Zxid } from "../../engine/types";

/** The first items of a list, and the length of the whole list. */
export type Bounded<T> = { total: number; items: T[] };

export type Transaction = {
  zxid: Hex;
  op: string;
  path: string | null;
  durable: boolean;
  committed: boolean;
};

export type ReportedState = {
  role: Role;
  phase: Phase;
  serving: boolean;
  leader: Sid | null;
  acceptedEpoch: number;
  currentEpoch: number;
  round: number;
  vote: { leader: Sid; zxid: Hex; epoch: number } | null;
  lastLogged: Hex;
  lastCommitted: Hex;
  /** Oldest first. */
  recent: Transaction[];
  znodes: number;
  ephemerals: number;
  watches: number;
  connections: number;
};

export type ServerStatus = {
  id: Sid;
  observer: boolean;
  address: string;
  port: number;
  log: string;
  process: "running" | "paused" | "down";
  pid: number | null;
  /** How the process ended, while it is down. */
  exit: string | null;
  killed: boolean;
  /** True if `state` is only the last one that the server reported. */
  stale: boolean;
  state: ReportedState | null;
};

export type ConnectionStatus = {
  server: Sid;
  remote: string;
  session: Hex;
  outstanding: number;
  watches: number;
};

/** `server` is null while the client is disconnected. */
export type SessionStatus = {
  id: Hex;
  timeoutMs: number;
  ephemerals: number;
  /** The first ephemeral znodes. */
  paths: string[];
  server: Sid | null;
  remote: string | null;
  watches: number;
};

export type WatchStatus = {
  server: Sid;
  session: Hex;
  path: string;
  kind: "data" | "children" | "persistent" | "recursive";
};

export type RecordingStatus = {
  id: string;
  bytes: number;
  /** The size in bytes at which the recording ends. */
  capacity: number;
  state: "on" | "full" | "off";
  reason: string | null;
  /** The reason in English. */
  message?: string | null;
};

export type Status = {
  v: 1;
  tickMs: number;
  leader: Sid | null;
  voters: number;
  quorum: number;
  servers: ServerStatus[];
  /** The zxids in the servers' `recent` lists, in rising order. Null stands for unlisted ones. */
  zxids: (Hex | null)[];
  blocked: { from: Sid; to: Sid }[];
  connections: Bounded<ConnectionStatus>;
  sessions: Bounded<SessionStatus>;
  watches: Bounded<WatchStatus>;
  recording: RecordingStatus;
  /** The client faults that have not fired yet. */
  rules: string[];
};

/** Parses a zxid such as `0x20000001a`. */
export function parseZxid(hex: Hex): Zxid {
  const digits = hex.slice(2).padStart(16, "0");
  return { epoch: parseInt(digits.slice(0, 8), 16), counter: parseInt(digits.slice(8), 16) };
}
