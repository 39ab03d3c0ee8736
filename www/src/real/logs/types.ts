// The messages of the log reader's worker. The Rust types in explain/src document the fields.
import type { Role } from "../../engine/types";
import type { RankedVote, VoteField } from "../../stage/pieces/vote";

export type Args = Record<string, number | string | string[] | { key: string }>;
export type Message = { key: string; args: Args };

export type Finding = {
  kind: string;
  topic: string;
  severity: "problem" | "event" | "detail";
  args: Args;
  next: Message;
  start: string | null;
  end: string | null;
  count: number;
  position: number;
  evidence: number[];
  lesson: string;
  incident: number | null;
  is_healed: boolean;
};

export type Incident = {
  kind: string;
  severity: "violation" | "problem" | "recovered";
  title: Message;
  effect: Message[];
  cause: number | null;
  advice: Message[];
  findings: number[];
  evidence: number[];
  position: number;
  from: number;
  to: number;
  start: string | null;
  duration_ms: number | null;
  is_open: boolean;
  lesson: string;
};

export type Summary = {
  headline: Message[];
  incidents: Incident[];
  findings: Finding[];
  versions: string[];
  from: string | null;
  to: string | null;
  lines: number;
  explained: number;
  unrecognized: { lines: number; kinds: number };
  is_reversed: boolean;
};

export type Row = {
  file: number;
  member: string | null;
  number: number;
  text: string;
  message: string;
  caption: Message | null;
  index: number;
  position: number | null;
  time: string | null;
  vote: RankedVote | null;
};

export type Point = { position: number; time: string | null };
export type Span = {
  lane: number;
  server: number | null;
  session: string | null;
  role: Role | "Connected" | "Disconnected" | "Expired";
  epoch: number | null;
  leader: number | null;
  from: Point;
  to: Point;
};

export type Replay = {
  script: string;
  winner: number;
  ids: number[];
  unknown: number[];
  has_quorum: boolean;
};

export type Server = {
  id: number;
  role: Role | null;
  vote: RankedVote | null;
  seen: "vote" | "refused" | "unreachable" | null;
};

export type Moment = {
  row: Row & { position: number };
  servers: Server[];
  arrow: [from: number, to: number] | null;
  comparison: {
    sid: number;
    winner: RankedVote;
    loser: RankedVote;
    field: VoteField;
    kind: "switched" | "kept";
  } | null;
  replay: Replay | null;
  spans: Span[];
  earlier: number | null;
  later: number | null;
};

export type Request =
  | { do: "read"; files: File[] }
  | { do: "explained"; positions: number[] }
  | { do: "lines"; from: number; to: number }
  | { do: "moment"; position: number; incident: number | undefined };
export type Results = { read: Summary; explained: Row[]; lines: Row[]; moment: Moment | null };

export type Failure = { reason: "tooLarge" | "notALog" | "unreadable" | "failed"; name: string };
export type Reply = { progress: number } | { json: string } | Failure;
