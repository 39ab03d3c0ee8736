import type { Sid, ZnodeFrame } from "../../engine/types";
import type { Tree } from "../../engine/model/record/data-history";

/** Servers that store the same state of a znode. `znode` is null if they do not have it. */
export type Replica = { sids: Sid[]; znode: ZnodeFrame | null };

/** Groups servers by their state of the znode at `path`. */
export function replicasOf(trees: ReadonlyMap<Sid, Tree>, path: string): Replica[] {
  const groups = new Map<string, Replica>();
  for (const [sid, tree] of trees) {
    const znode = tree.get(path) ?? null;
    const key = JSON.stringify(znode);
    const group = groups.get(key) ?? { sids: [], znode };
    group.sids.push(sid);
    groups.set(key, group);
  }
  return [...groups.values()];
}
