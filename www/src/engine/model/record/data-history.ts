// The data trees of a branch: one per server, and the committed one. Each znode keeps its own
// history, so a lookup at any position costs one binary search, whatever the size of the tree.
import type { Frame, ServerFrame, Sid, ZnodeFrame } from "../../types";
import { Track } from "./track";

/** One data tree at one position. */
export interface Tree {
  /** The number of znodes, including the root. Zero for a server that is down. */
  readonly size: number;
  get(path: string): ZnodeFrame | undefined;
  /** Sorted by name, followed by the sequential znodes in lock and queue order. */
  children(path: string): readonly ZnodeFrame[];
  /** All znodes, unordered. */
  all(): ZnodeFrame[];
}

/** All data trees at one position. */
export interface DataSnapshot {
  /** The tree after the last committed transaction. */
  readonly committed: Tree;
  on(sid: Sid): Tree;
  /** The result of `getData` on a server. */
  read(server: ServerFrame, path: string): Read;
  /** Whether any tree has, or has ever had, a znode at this path. */
  hasExisted(path: string): boolean;
}

export type Read = {
  /** Why the server would not answer, or null if it would. */
  refused: "down" | "not-serving" | null;
  /** The znode in the server's tree, or null if it has none. */
  znode: ZnodeFrame | null;
  /** True if the server would answer with a value that a committed transaction has replaced. */
  stale: boolean;
};

type Changes = { znodes: readonly ZnodeFrame[]; gone: readonly string[] };

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/";
/** Created on first use, because that is slow enough to delay the first view. */
let collator: Intl.Collator | undefined;
const inOrder = (a: ZnodeFrame, b: ZnodeFrame): number =>
  (a.sequence ?? -1) - (b.sequence ?? -1) ||
  (collator ??= new Intl.Collator("en", { numeric: true })).compare(a.path, b.path);

/** Every state that one tree has had. */
class TreeHistory {
  readonly #znodes = new Map<string, Track<ZnodeFrame | null>>();
  /** The histories of all children that a path has ever had. */
  readonly #children = new Map<string, Track<ZnodeFrame | null>[]>();
  readonly #states = new Track<Tree>();

  add(position: number, { znodes, gone }: Changes): void {
    let { size } = this.at(position);
    const set = (path: string, znode: ZnodeFrame | null): void => {
      const track = this.#trackOf(path);
      size += Number(znode !== null) - Number(Boolean(track.at(position)));
      track.push(position, znode);
    };
    for (const path of gone) set(path, null);
    for (const znode of znodes) set(znode.path, znode);
    this.#states.push(position, new TreeAt(this.#znodes, this.#children, position, size));
  }

  at(position: number): Tree {
    return this.#states.at(position) ?? EMPTY;
  }

  hasHad(path: string, position: number): boolean {
    return (this.#znodes.get(path)?.count(position) ?? 0) > 0;
  }

  truncate(position: number): void {
    if (this.#states.changed(Infinity) <= position) return;
    this.#states.truncate(position);
    for (const track of this.#znodes.values()) track.truncate(position);
  }

  #trackOf(path: string): Track<ZnodeFrame | null> {
    const known = this.#znodes.get(path);
    if (known) return known;
    const track = new Track<ZnodeFrame | null>();
    this.#znodes.set(path, track);
    if (path !== "/") {
      const siblings = this.#children.get(parentOf(path));
      if (siblings) siblings.push(track);
      else this.#children.set(parentOf(path), [track]);
    }
    return track;
  }
}

class TreeAt implements Tree {
  readonly size: number;
  readonly #znodes: ReadonlyMap<string, Track<ZnodeFrame | null>>;
  readonly #children: ReadonlyMap<string, readonly Track<ZnodeFrame | null>[]>;
  readonly #position: number;

  constructor(
    znodes: ReadonlyMap<string, Track<ZnodeFrame | null>>,
    children: ReadonlyMap<string, readonly Track<ZnodeFrame | null>[]>,
    position: number,
    size: number,
  ) {
    this.#znodes = znodes;
    this.#children = children;
    this.#position = position;
    this.size = size;
  }

  get(path: string): ZnodeFrame | undefined {
    return this.#znodes.get(path)?.at(this.#position) ?? undefined;
  }

  children(path: string): readonly ZnodeFrame[] {
    return this.#existing(this.#children.get(path) ?? []).sort(inOrder);
  }

  all(): ZnodeFrame[] {
    return this.#existing(this.#znodes.values());
  }

  #existing(tracks: Iterable<Track<ZnodeFrame | null>>): ZnodeFrame[] {
    const found = [];
    for (const track of tracks) {
      const znode = track.at(this.#position);
      if (znode) found.push(znode);
    }
    return found;
  }
}

const EMPTY: Tree = new TreeAt(new Map(), new Map(), 0, 0);

/** The history of all trees of a branch. It indexes frames only when they are first needed. */
export class DataHistory {
  readonly #committed = new TreeHistory();
  readonly #servers = new Map<Sid, TreeHistory>();
  readonly #snapshots = new Track<DataSnapshot>();
  #indexed = 0;

  /** Returns the trees after `position` steps. `frames` has all steps that change a tree. */
  at(frames: readonly (Frame | undefined)[], position: number): DataSnapshot {
    for (; this.#indexed <= Math.min(position, frames.length - 1); this.#indexed += 1) {
      const frame = frames[this.#indexed];
      if (frame) this.#add(frame);
    }
    return this.#snapshots.at(position) ?? this.#snapshot(-1);
  }

  truncate(position: number): void {
    this.#indexed = Math.min(this.#indexed, position + 1);
    this.#snapshots.truncate(position);
    for (const tree of [this.#committed, ...this.#servers.values()]) tree.truncate(position);
  }

  #add({ position, trees, committed }: Frame): void {
    if (committed) this.#committed.add(position, committed);
    for (const changes of trees) {
      const tree = this.#servers.get(changes.sid) ?? new TreeHistory();
      this.#servers.set(changes.sid, tree);
      tree.add(position, changes);
    }
    if (committed || trees.length > 0) this.#snapshots.push(position, this.#snapshot(position));
  }

  #snapshot(position: number): DataSnapshot {
    const committed = this.#committed.at(position);
    const on = (sid: Sid): Tree => this.#servers.get(sid)?.at(position) ?? EMPTY;
    const read = ({ sid, up, behind }: ServerFrame, path: string): Read => {
      const znode = on(sid).get(path) ?? null;
      if (!up) return { refused: "down", znode, stale: false };
      if (!up.serving && !up.read_only) return { refused: "not-serving", znode, stale: false };
      const differs = !isSameVersion(znode ?? undefined, committed.get(path));
      return { refused: null, znode, stale: behind === true && differs };
    };
    const hasExisted = (path: string): boolean =>
      [this.#committed, ...this.#servers.values()].some((tree) => tree.hasHad(path, position));
    return { committed, on, read, hasExisted };
  }
}

/** Whether the same transaction wrote both values, or neither znode exists. */
const isSameVersion = (a: ZnodeFrame | undefined, b: ZnodeFrame | undefined): boolean =>
  JSON.stringify(a?.mzxid) === JSON.stringify(b?.mzxid);
