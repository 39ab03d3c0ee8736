// The JSON of the routes under `/live/session/` (docs/reference/live-formats.md).
import type { ConsoleEntry } from "../../../engine/types";

/** Zxids and the session id are hexadecimal. */
export type Stat = {
  czxid: string;
  mzxid: string;
  pzxid: string;
  ctime: number;
  mtime: number;
  version: number;
  cversion: number;
  aversion: number;
  ephemeralOwner: string;
  dataLength: number;
  numChildren: number;
};

export type Acl = { scheme: string; id: string; perms: string };

/** `name` is that of a ZooKeeper error, such as `NONODE`. */
export type ZkError = { name?: string | null; message: string };

export type Outcome<T> = { result: T; error?: undefined } | { result?: undefined; error: ZkError };

export type Read = { kind: "stat" | "children" | "data" | "acl"; path: string };

export type ReadResult = {
  stat: Stat;
  children?: string[];
  data?: string | null;
  encoding?: "utf-8" | "base64";
  acl?: Acl[];
};

/** The paths whose watches have fired. With `all`, any read may have a different result. */
export type Changes = { all: boolean; children: string[]; data: string[] };

export type Hint =
  | "sessionEnded"
  | "sessionReplaced"
  | "writesRefused"
  | "connectionLoss"
  | "ttlDisabled"
  | "unknownCommand"
  | "truncated";

export type Entry = Omit<ConsoleEntry, "hint"> & { hint?: Hint };

/** The names of ZooKeeper's `KeeperState`. */
export type SessionState = "Disconnected" | "SyncConnected" | "Expired" | "Closed" | "AuthFailed";

export type PollReply = {
  revision: number;
  state: SessionState;
  session: string | null;
  /** The address of the current or last server. */
  server: string | null;
  /** Why a server has refused the credentials of `zablab watch`. */
  loginError: string | null;
  changed: Changes;
  console: { from: number; entries: Entry[]; prompt: string; busy: boolean; queued: number };
};
