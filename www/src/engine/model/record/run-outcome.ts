// What has come of a run by some step: its leader, the data that survives, and its outages.
import type { EnsembleFrame, Sid, WriteCounts, ZnodeFrame } from "../../types";
import type { Tree } from "./data-history";
import { placeOutages, type Point } from "./phases-and-outages";
import type { BranchRecord } from "./branch-record";

export type Outcome = {
  ensemble: EnsembleFrame | null;
  /** The time at which the ensemble's leader was elected. */
  elected_us: number | null;
  /** The other servers that are LEADING. */
  rivals: Sid[];
  /** The tree of the leader that can commit, or else the committed tree. */
  tree: Tree;
  writes: WriteCounts;
  /** The time at which writes could first be committed. */
  ready_us: number | null;
  outage: { total_us: number; count: number; open: boolean };
  /** The ids of the violated invariants. */
  violated: string[];
};

/** `at_us` is the time of interest, which lies at or after the step at `position`. */
export function outcomeOf(record: BranchRecord, position: number, at_us: number): Outcome {
  const ensemble = record.ensemble(position);
  const leader = ensemble?.leader ?? null;
  const isLeading = (sid: Sid): boolean => record.server(sid, position)?.up?.role === "Leading";
  const pointAt = (step: number): Point => ({
    position: step,
    at_us: record.frame(step)?.at_us ?? 0,
    display_ms: 0,
  });
  const ready = record.phases(position).find(({ state }) => state.available);
  const outages = placeOutages(record.outages(position), pointAt, {
    position,
    at_us,
    display_ms: 0,
  });
  const data = record.data(position);
  return {
    ensemble,
    elected_us:
      leader !== null && isLeading(leader)
        ? pointAt(record.roleChanged(leader, position)).at_us
        : null,
    rivals: record.sids.filter((sid) => sid !== leader && isLeading(sid)),
    tree: ensemble?.available && leader !== null ? data.on(leader) : data.committed,
    writes: record.facts(position).writes,
    ready_us: ready ? pointAt(ready.position).at_us : null,
    outage: {
      total_us: outages.reduce((sum, { from, to }) => sum + to.at_us - from.at_us, 0),
      count: outages.length,
      open: outages.at(-1)?.open ?? false,
    },
    violated: [...new Set(record.broken(position).map(({ invariant }) => invariant))],
  };
}

/** One path in two trees. */
export type ZnodePair = {
  path: string;
  znodes: [ZnodeFrame | undefined, ZnodeFrame | undefined];
  differs: boolean;
};

/** Pairs the znodes that clients have written, those that differ first. */
export function pairZnodes(a: Tree, b: Tree): ZnodePair[] {
  const paths = new Set(
    [...a.all(), ...b.all()]
      .filter(({ path, version }) => !/^\/zookeeper(\/|$)/.test(path) && (path !== "/" || version))
      .map(({ path }) => path),
  );
  return [...paths]
    .sort()
    .map((path): ZnodePair => {
      const one = a.get(path);
      const other = b.get(path);
      const differs = one?.data !== other?.data || one?.version !== other?.version;
      return { path, znodes: [one, other], differs };
    })
    .sort((one, other) => Number(other.differs) - Number(one.differs));
}
