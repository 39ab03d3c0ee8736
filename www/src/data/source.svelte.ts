import type { ClientFrame, Frame, ServerFrame, Sid } from "../core/types";
import type { LabApi } from "../model/api";
import { type Tree, type Trees, treesAt } from "./trees";

const EMPTY_TREE: Tree = new Map();

/** The server that the user has picked. All views of a run show the same server's tree. */
let picked = $state.raw<{ lab: LabApi; run: number; sid: Sid } | null>(null);

/** The znode data at the cursor. Its fields change once per step, not once per animation frame. */
export class TreeSource {
  readonly #lab: LabApi;

  constructor(lab: LabApi) {
    this.#lab = lab;
  }

  readonly frame: Frame | undefined = $derived.by(() => this.#lab.picture?.frame);
  readonly servers: ServerFrame[] = $derived.by(() => this.#lab.picture?.servers ?? []);
  readonly clients: ClientFrame[] = $derived.by(() => this.#lab.picture?.clients ?? []);

  readonly trees: Trees = $derived.by(() =>
    treesAt((position) => this.#lab.frameAt(position), this.frame?.position ?? -1),
  );

  /** The servers that have a tree. */
  readonly running: ServerFrame[] = $derived(this.servers.filter(({ sid }) => this.trees.has(sid)));

  /** The server whose tree is shown: the picked one, else the leader, else one that serves. */
  readonly server: ServerFrame | undefined = $derived.by(() => {
    const sid = picked?.lab === this.#lab && picked.run === this.#lab.runs ? picked.sid : null;
    return (
      this.running.find((server) => server.sid === sid) ??
      this.running.find(({ up, deposed }) => up?.role === "Leading" && up.serving && !deposed) ??
      this.running.find(({ up }) => up?.serving) ??
      this.running[0]
    );
  });

  readonly tree: Tree = $derived((this.server && this.trees.get(this.server.sid)) ?? EMPTY_TREE);

  /** The paths that the current step wrote or deleted in the shown tree. */
  readonly changes: { written: string[]; deleted: string[] } = $derived.by(() => {
    const change = this.frame?.trees.find(({ sid }) => sid === this.server?.sid);
    // A tree that was just loaded lists all of its znodes, which are not writes.
    const written = change && change.znodes.length < this.tree.size ? change.znodes : [];
    return { written: written.map(({ path }) => path), deleted: change?.gone ?? [] };
  });

  pick(sid: Sid): void {
    picked = { lab: this.#lab, run: this.#lab.runs, sid };
  }
}
