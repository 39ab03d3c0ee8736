// The part of the real znode tree that is on screen. Only those znodes are read and watched.
//
// A watch only marks a read as out of date. Each read is repeated at a rate that falls with its
// size, so the traffic does not depend on the rate of writes.
/* eslint-disable svelte/prefer-svelte-reactivity -- `#revision` signals changes in bulk */
import { base64 } from "@scure/base";

import { isAncestor, parentOf, ROOT } from "../../../stage/znodes/paths-and-search";
import type { Row } from "../../../stage/znodes/rows";
import type { Acl, Changes, Outcome, Read, ReadResult, Stat } from "../gateway/protocol";
import { encodeText } from "./text-json-hex";

/** The shortest time between two requests, and between two reads of the same znode. */
const REQUEST_INTERVAL_MS = 100;
const READ_INTERVAL_MS = 250;
/** At these rates, 50,000 children or 1 MB of data are read every two seconds. */
const CHILDREN_PER_MS = 25;
const BYTES_PER_MS = 500;
/** A collapsed znode shows only its number of children, which costs as much as their names. */
const COLLAPSED_SLOWDOWN = 5;
const RETRY_MS = 1000;
/** The limit of `zablab up`. */
const READS_MAX = 1000;

export type TreeSession = {
  readonly connected: boolean;
  post<T>(operation: string, body: object): Promise<T>;
};

export type Value = { bytes: Uint8Array; stat: Stat };

/** What is known about the selected znode. Each part is undefined until it has been read. */
export type Details = {
  value?: Outcome<Value>;
  acl?: Outcome<{ acl: Acl[]; stat: Stat }>;
  /** The most recent stat, which may be newer than that of the value. */
  stat?: Stat | undefined;
};

/** Both reads of a znode's children share one watch, and so one key. */
const keyOf = ({ kind, path }: Read): string => (kind === "stat" ? "children" : kind) + path;

const childPath = (parent: string, name: string): string =>
  parent === ROOT ? ROOT + name : `${parent}/${name}`;

export class LiveTree {
  selected = $state<string | null>(null);
  details = $state.raw<Details>({});

  readonly #session: TreeSession;
  readonly #nodes = new Map<string, Outcome<ReadResult>>();
  readonly #expanded = new Set([ROOT]);
  #revision = $state(0);
  /** The paths of the rendered rows, or null while the browser is not shown. */
  #visible: readonly string[] | null = null;
  /** The reads that were sent, and whose watches have not fired since. */
  #fresh = new Set<string>();
  /** The earliest time at which each read may be repeated. */
  #readAfter = new Map<string, number>();
  #requestAfter = 0;
  /** The reads whose watches the last request kept. */
  #watched = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isReading = false;

  constructor(session: TreeSession) {
    this.#session = session;
  }

  /** Not `$derived`, which would stop updating once the component that created the tree is gone. */
  get rows(): Row[] {
    void this.#revision;
    const rows: Row[] = [];
    const visit = (path: string, depth: number, position: number, siblings: number): void => {
      const { stat, children = [] } = this.#nodes.get(path)?.result ?? {};
      const expanded = stat?.numChildren ? this.#expanded.has(path) : undefined;
      rows.push({ path, depth, expanded, position, siblings });
      if (!expanded) return;
      children.forEach((name, index) => {
        visit(childPath(path, name), depth + 1, index + 1, children.length);
      });
    };
    visit(ROOT, 0, 1, 1);
    return rows;
  }

  /** Returns the last read of a row's znode. */
  node(path: string): Outcome<ReadResult> | undefined {
    void this.#revision;
    return this.#nodes.get(path);
  }

  /** Sets the rendered rows. Null removes all watches. */
  show(paths: readonly string[] | null): void {
    this.#visible = paths;
    this.#schedule();
  }

  /** Selects a znode, and expands its ancestors. */
  select(path: string): void {
    if (path !== this.selected) this.details = {};
    this.selected = path;
    for (let child = path; child !== ROOT; child = parentOf(child)) {
      this.setExpanded(parentOf(child), true);
    }
    // No watch reports a change of the ACL.
    this.refresh(path);
  }

  setExpanded(path: string, expanded: boolean): void {
    if (expanded === this.#expanded.has(path)) return;
    if (expanded) {
      this.#expanded.add(path);
      this.#readSoon({ kind: "children", path });
    } else {
      this.#expanded.delete(path);
      for (const [other, { result }] of this.#nodes) {
        if (isAncestor(path, other)) {
          this.#nodes.delete(other);
          this.#readSoon({ kind: "children", path: other });
        } else if (other === path && result) {
          this.#nodes.set(path, { result: { stat: result.stat } });
        }
      }
    }
    this.#revision += 1;
    this.#schedule();
  }

  /** Reads a znode's value and ACL again without delay. */
  refresh(path: string): void {
    this.#readSoon({ kind: "data", path });
    this.#readSoon({ kind: "acl", path });
    if (this.#nodes.get(path)?.error) this.#readSoon({ kind: "children", path });
    this.#schedule();
  }

  /** Reads a znode's children again without delay. */
  refreshChildren(path: string): void {
    this.#readSoon({ kind: "children", path });
    this.#schedule();
  }

  /** Shows a value that the page has just written. */
  setValue(path: string, value: Value): void {
    if (path !== this.selected) return;
    this.details = { ...this.details, value: { result: value }, stat: value.stat };
    this.refresh(path);
  }

  /** Marks reads as out of date. Call it also when the session has connected. */
  invalidate({ all, children, data }: Changes): void {
    if (all) this.#fresh.clear();
    for (const path of children) this.#fresh.delete(keyOf({ kind: "children", path }));
    for (const path of data) this.#fresh.delete(keyOf({ kind: "data", path }));
    this.#schedule();
  }

  #readSoon(read: Read): void {
    this.#fresh.delete(keyOf(read));
    this.#readAfter.delete(keyOf(read));
  }

  /** The reads for the rendered rows, the selection and their ancestors. Parents come first. */
  #wanted(): Read[] {
    if (this.#visible === null) return [];
    const { selected } = this;
    const paths = new Set([ROOT]);
    for (const start of selected === null ? this.#visible : [...this.#visible, selected]) {
      for (let path = start; !paths.has(path); path = parentOf(path)) paths.add(path);
    }
    const reads = [...paths]
      .slice(0, READS_MAX - 2)
      .sort((a, b) => a.length - b.length)
      .map((path): Read => ({ kind: this.#expanded.has(path) ? "children" : "stat", path }));
    if (selected === null) return reads;
    return [...reads, { kind: "data", path: selected }, { kind: "acl", path: selected }];
  }

  #dueAt(read: Read): number {
    return this.#fresh.has(keyOf(read)) ? Infinity : (this.#readAfter.get(keyOf(read)) ?? 0);
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    if (this.#isReading || !this.#session.connected) return;
    const wanted = this.#wanted();
    const kept = wanted.filter((read) => this.#watched.has(keyOf(read)));
    const times = kept.length < this.#watched.size ? [0] : wanted.map((read) => this.#dueAt(read));
    const time = Math.max(Math.min(...times), this.#requestAfter);
    if (time < Infinity)
      this.#timer = setTimeout(() => void this.#read(), time - performance.now());
  }

  async #read(): Promise<void> {
    const watch = this.#wanted();
    // A timer can fire slightly before its time.
    const reads = watch.filter((read) => this.#dueAt(read) <= performance.now() + 1);
    this.#forgetAllBut(watch);
    for (const read of reads) this.#fresh.add(keyOf(read));
    this.#isReading = true;
    const reply = await this.#session
      .post<{ results: Outcome<ReadResult>[] }>("read", { reads, watch })
      .catch(() => null);
    this.#isReading = false;
    reads.forEach((read, index) => {
      const outcome = reply?.results[index];
      if (outcome) this.#apply(read, outcome, watch);
      else this.#fresh.delete(keyOf(read));
    });
    this.#requestAfter = performance.now() + (reply ? REQUEST_INTERVAL_MS : RETRY_MS);
    this.#schedule();
  }

  /** The children of expanded znodes are kept, so that the rows do not move while scrolling. */
  #forgetAllBut(wanted: readonly Read[]): void {
    const keys = new Set(wanted.map(keyOf));
    this.#watched = keys;
    this.#fresh = new Set([...this.#fresh].filter((key) => keys.has(key)));
    this.#readAfter = new Map([...this.#readAfter].filter(([key]) => keys.has(key)));
    for (const path of this.#nodes.keys()) {
      const isNeeded = this.#expanded.has(path) || keys.has(keyOf({ kind: "children", path }));
      if (!isNeeded) this.#nodes.delete(path);
    }
  }

  #apply(read: Read, outcome: Outcome<ReadResult>, wanted: readonly Read[]): void {
    const { kind, path } = read;
    this.#readAfter.set(keyOf(read), performance.now() + intervalOf(read, outcome.result?.stat));
    if (kind === "stat" || kind === "children") {
      this.#nodes.set(path, outcome);
      this.#revision += 1;
      // The znode was expanded during the request.
      if (kind === "stat" && this.#expanded.has(path)) this.#readSoon(read);
      // A missing znode has no watch, so only its parent can report that it was created.
      for (const other of wanted) {
        if (other.path !== path && parentOf(other.path) === path && this.#isMissing(other)) {
          this.#fresh.delete(keyOf(other));
        }
      }
    }
    if (path === this.selected) this.#applyToDetails(read, outcome);
  }

  #isMissing({ kind, path }: Read): boolean {
    const { value, acl } = this.details;
    const outcome = kind === "data" ? value : kind === "acl" ? acl : this.#nodes.get(path);
    return outcome?.error?.name === "NONODE";
  }

  #applyToDetails({ kind, path }: Read, { result, error }: Outcome<ReadResult>): void {
    const details = { ...this.details };
    if (result || error?.name === "NONODE") details.stat = result?.stat;
    if (kind === "data") {
      details.value = result
        ? { result: { bytes: bytesOf(result), stat: result.stat } }
        : { error };
      if (error) details.stat = undefined;
    } else if (kind === "acl") {
      details.acl = result ? { result: { acl: result.acl ?? [], stat: result.stat } } : { error };
    }
    const known = details.acl?.result?.stat;
    const latest = details.stat;
    if (known && (!latest || known.aversion !== latest.aversion || known.czxid !== latest.czxid)) {
      this.#fresh.delete(keyOf({ kind: "acl", path }));
    }
    this.details = details;
  }
}

const bytesOf = ({ data, encoding }: ReadResult): Uint8Array =>
  encoding === "base64" ? base64.decode(data ?? "") : encodeText(data ?? "");

function intervalOf({ kind }: Read, stat: Stat | undefined): number {
  const listing = (stat?.numChildren ?? 0) / CHILDREN_PER_MS;
  const costs = {
    children: listing,
    stat: listing * COLLAPSED_SLOWDOWN,
    data: (stat?.dataLength ?? 0) / BYTES_PER_MS,
    acl: 0,
  };
  return Math.max(READ_INTERVAL_MS, costs[kind]);
}
