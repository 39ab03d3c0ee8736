// Checks whether a story's picture differs between two steps, apart from its messages and counts.
import type { BranchRecord } from "../../../engine/model/record/branch-record";
import type { ClientFrame, Host, ServerFrame } from "../../../engine/types";
import type { StagePart } from "../../../stage/ensemble/detail-levels";
import { isEqual } from "../../../ui/cache";
import type { BeatView } from "../../stories/beat-declaration";

/** What the Servers view draws during a clip. */
export type Drawn = {
  hidden: readonly StagePart[];
  isIntroduced: (host: Host) => boolean;
  /** The znode whose value the servers show. */
  path: string | null;
};

const LOGS_VIEW: Drawn = { hidden: ["votes"], isIntroduced: () => false, path: null };

export function hasVisibleChange(
  record: BranchRecord,
  [from, to]: readonly [number, number],
  view: BeatView,
  onStage: Drawn,
): boolean {
  if (view === "data" && record.data(from) !== record.data(to)) return true;
  const drawn = view === "logs" ? LOGS_VIEW : onStage;
  return !isEqual(stateAt(record, from, drawn), stateAt(record, to, drawn));
}

function stateAt(record: BranchRecord, position: number, { hidden, isIntroduced, path }: Drawn) {
  const servers = record.sids.flatMap((sid) => record.server(sid, position) ?? []);
  const clients = record.clientHosts.flatMap((host) => record.client(host, position) ?? []);
  const data = record.data(position);
  return {
    cuts: record.cuts(position),
    servers: servers.map((server) => serverState(server, hidden)),
    values: servers.map((server) => path && data.read(server, path).znode?.data),
    clients: clients.filter(({ host }) => isIntroduced(host)).map(clientState),
  };
}

function serverState({ up, paused, log, paxos }: ServerFrame, hidden: readonly StagePart[]) {
  const shows = (part: StagePart): boolean => !hidden.includes(part);
  return {
    role: up?.role,
    isServing: up?.serving,
    paused,
    epoch: shows("epochs") && up?.epochs.current,
    vote: shows("votes") && up?.role === "Looking" && up.vote?.leader,
    log: shows("logs") && log,
    paxos,
  };
}

function clientState({ state, paused, server, pending, done, claims, watches }: ClientFrame) {
  return {
    state,
    paused,
    server: state === "Connected" && server,
    outcome: pending.length > 0 ? "pending" : done.at(-1)?.call,
    claims,
    watches,
  };
}
