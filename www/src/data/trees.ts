// Reconstructs each server's data tree from the changes listed in the frames.
import type { Frame, Sid, ZnodeFrame } from "../core/types";

/** A server's znodes, by path. */
export type Tree = ReadonlyMap<string, ZnodeFrame>;
/** The trees of the running servers. */
export type Trees = ReadonlyMap<Sid, Tree>;

const CHECKPOINT_INTERVAL = 4096;
/** Keyed by frame, because branches share the frames before their fork. */
const checkpoints = new WeakMap<Frame, Trees>();
/** Only the latest result is cached, because a copy per step would exhaust memory. */
let latest = new WeakMap<Frame, Trees>();

/** Returns the trees after the step at `position`. */
export function treesAt(frameAt: (position: number) => Frame | undefined, position: number): Trees {
  const frames: Frame[] = [];
  let base: Trees | undefined;
  for (let at = position; at >= 0 && !base; at -= 1) {
    const frame = frameAt(at);
    if (!frame) break;
    base = latest.get(frame) ?? checkpoints.get(frame);
    if (!base) frames.push(frame);
  }
  let trees: Trees = base ?? new Map();
  let batch: Frame[] = [];
  for (const frame of frames.reverse()) {
    if (frame.trees.length > 0) batch.push(frame);
    const isCheckpoint = frame.position % CHECKPOINT_INTERVAL === 0;
    if (!isCheckpoint && frame.position !== position) continue;
    trees = applyChanges(trees, batch);
    batch = [];
    if (isCheckpoint) checkpoints.set(frame, trees);
    else latest = new WeakMap([[frame, trees]]);
  }
  return trees;
}

/** Copies only the trees that change, so unchanged trees keep their identity. */
function applyChanges(before: Trees, frames: readonly Frame[]): Trees {
  if (frames.length === 0) return before;
  const copies = new Map<Sid, Map<string, ZnodeFrame>>();
  for (const { sid, znodes, gone } of frames.flatMap((frame) => frame.trees)) {
    const tree = copies.get(sid) ?? new Map(before.get(sid));
    copies.set(sid, tree);
    for (const path of gone) tree.delete(path);
    for (const znode of znodes) tree.set(znode.path, znode);
  }
  return new Map([...new Map([...before, ...copies])].filter(([, tree]) => tree.size > 0));
}

/** Servers that store the same state of a znode. `znode` is null if they do not have it. */
export type Replica = { sids: Sid[]; znode: ZnodeFrame | null };

/** Groups the running servers by their state of the znode at `path`. */
export function replicasOf(trees: Trees, path: string): Replica[] {
  const groups = new Map<string, Replica>();
  for (const [sid, tree] of [...trees].sort(([a], [b]) => a - b)) {
    const znode = tree.get(path) ?? null;
    const key = JSON.stringify(znode);
    const group = groups.get(key) ?? { sids: [], znode };
    group.sids.push(sid);
    groups.set(key, group);
  }
  return [...groups.values()];
}
