import type { ClientFrame, Frame, Host, ServerFrame, Sid } from "../../engine/types";
import type { LabView } from "../../engine/model/api";
import type { Tree } from "../../engine/model/record/data-history";
import { type Firing, firingWatches } from "../../engine/model/picture/fired-watches";
import { uncommittedInTree } from "../../engine/model/picture/uncommitted-writes";
import { formatZxid } from "../../i18n/format";
import { isAncestor, parentOf } from "./paths-and-search";

const EMPTY_TREE: Tree = { size: 0, get: () => undefined, children: () => [], all: () => [] };

/** The server that the user has picked. All views of a run show the same server's tree. */
let picked = $state.raw<{ lab: LabView; run: number; sid: Sid } | null>(null);

/** Chooses the server whose tree the views show. Null restores the default. */
export function pickServer(lab: LabView, sid: Sid | null): void {
  picked = sid === null ? null : { lab, run: lab.runs, sid };
}

/** The znode data at the cursor. Its fields change once per step, not once per animation frame. */
export class TreeSource {
  readonly #lab: LabView;

  constructor(lab: LabView) {
    this.#lab = lab;
  }

  readonly #frame: Frame | undefined = $derived.by(() => this.#lab.stepPicture?.frame);
  readonly #data = $derived.by(() => this.#lab.stepPicture?.data);
  readonly #leader = $derived.by(() => this.#lab.stepPicture?.ensemble?.leader);
  readonly servers: ServerFrame[] = $derived.by(() => this.#lab.stepPicture?.servers ?? []);
  readonly clients: ClientFrame[] = $derived.by(() => this.#lab.stepPicture?.clients ?? []);
  readonly expiredAt: ReadonlyMap<Host, number> | undefined = $derived.by(
    () => this.#lab.stepPicture?.expiredAt,
  );

  readonly #firing: Firing[] = $derived.by(() =>
    this.#lab.stepPicture ? firingWatches(this.#lab.stepPicture) : [],
  );

  /** The servers that have a tree. */
  readonly running: ServerFrame[] = $derived(
    this.servers.filter(({ sid }) => (this.#data?.on(sid).size ?? 0) > 0),
  );

  readonly trees: ReadonlyMap<Sid, Tree> = $derived(
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- never mutated
    new Map(this.running.map(({ sid }) => [sid, this.#data?.on(sid) ?? EMPTY_TREE])),
  );

  /** The server whose tree is shown: the picked one, else the leader, else one that is up to date. */
  readonly server: ServerFrame | undefined = $derived.by(() => {
    const sid = picked?.lab === this.#lab && picked.run === this.#lab.runs ? picked.sid : null;
    return (
      this.running.find((server) => server.sid === sid) ??
      this.running.find((server) => server.sid === this.#leader) ??
      this.running.find(({ behind }) => !behind) ??
      this.running[0]
    );
  });

  readonly tree: Tree = $derived((this.server && this.trees.get(this.server.sid)) ?? EMPTY_TREE);

  /** The last zxid in the shown tree, if it is not committed. */
  readonly uncommitted: string | undefined = $derived.by(() => {
    const entry = this.server && uncommittedInTree(this.server).at(-1);
    return entry && formatZxid(entry.zxid);
  });

  /** The paths that the current step wrote or deleted in the shown tree. */
  readonly changes: { written: string[]; deleted: string[] } = $derived.by(() => {
    const change = this.#frame?.trees.find(({ sid }) => sid === this.server?.sid);
    // A tree that was just loaded lists all of its znodes, which are not writes.
    const written = change && change.znodes.length < this.tree.size ? change.znodes : [];
    const deleted = change?.gone ?? [];
    // The parent of a created or deleted znode changes too, but only in its Stat.
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- never mutated
    const parents = new Set([...written.map(({ path }) => path), ...deleted].map(parentOf));
    return {
      written: written.map(({ path }) => path).filter((path) => !parents.has(path)),
      deleted,
    };
  });

  /** Whether a watch that one of these clients has on a znode is firing. */
  isFiring(clients: readonly ClientFrame[], path: string): boolean {
    return this.#firing.some((watch) =>
      clients.some(({ host, watches }) => {
        const isRecursive = watches.some((one) => one.kind === "recursive" && one.path === path);
        const matches = watch.path === path || (isRecursive && isAncestor(path, watch.path));
        return host === watch.host && matches;
      }),
    );
  }

  pick(sid: Sid): void {
    pickServer(this.#lab, sid);
  }
}
