// Chooses the part of a data tree to draw, and attaches owners and watchers to its znodes.
import type { ClaimFrame, ClientFrame, ZnodeFrame } from "../../engine/types";
import { childrenOf, isAncestor, parentOf, ROOT, shortName, SYSTEM_PATH } from "./paths-and-search";
import type { Tree } from "../../engine/model/record/data-history";

export type ZnodeItem = {
  kind: "znode";
  path: string;
  label: string;
  /** Null for a path that is watched, claimed or just deleted, but is not in the tree. */
  znode: ZnodeFrame | null;
  /** The position among the sequential siblings, from 1. Null unless there are several. */
  rank: number | null;
  /** The fields that are shown beside the data, such as "version 1". */
  badges: string[];
  owner: ClientFrame | null;
  /** The owner's lock, lease or other claim that this znode represents. */
  claim: ClaimFrame | null;
  watchers: ClientFrame[];
  children: Item[];
  /** The number of children hidden by folding. */
  folded: number;
};

/** Stands for the siblings before or after the visible page. */
export type PageItem = {
  kind: "earlier" | "later";
  parent: string;
  count: number;
  /** The index of the first sibling on the page that this item leads to. */
  start: number;
};

export type Item = ZnodeItem | PageItem;

export type OutlineOptions = {
  tree: Tree;
  clients: readonly ClientFrame[];
  /** The paths that the current step deleted. */
  deleted: readonly string[];
  /** The path that is kept visible, unless the user pages or folds it away. */
  reveal: string | null;
  /** The znodes that the user has unfolded (true) or folded (false). */
  expanded: ReadonlyMap<string, boolean>;
  /** The index of the first visible child, for znodes whose children the user has paged. */
  pageStarts: ReadonlyMap<string, number>;
  /** Adds the data version and a restricted ACL to each card. */
  versions?: boolean;
  pageSize: number;
  labelLength: number;
};

/** Znodes are unfolded breadth-first until this many are visible. */
const AUTO_EXPAND_MAX = 40;
/** The sequence counter is a signed 32-bit integer. */
const SEQUENCE_MAX = 2 ** 31 - 1;

export function buildOutline(options: OutlineOptions): ZnodeItem {
  const { tree, clients, reveal, pageSize } = options;
  const watchers = new Map<string, ClientFrame[]>();
  for (const client of clients) {
    if (client.state === "Closed" || client.state === "Expired") continue;
    // A server drops the watches of a closed connection.
    const watches = client.state === "Disconnected" ? [] : client.watches;
    for (const path of new Set(watches.map((watch) => watch.path))) {
      watchers.set(path, [...(watchers.get(path) ?? []), client]);
    }
  }
  const formerOwners = new Map<string, ClientFrame>();
  for (const client of clients) {
    for (const { lost, znode } of client.claims) if (lost && znode) formerOwners.set(znode, client);
  }
  const missing = missingByParent(tree, [
    ...formerOwners.keys(),
    ...watchers.keys(),
    ...options.deleted,
  ]);
  const isRevealed = (path: string): boolean =>
    reveal !== null && (path === reveal || isAncestor(path, reveal));
  const showsSystem =
    isRevealed(SYSTEM_PATH) || [...watchers.keys()].some((path) => isAncestor(SYSTEM_PATH, path));

  const createItem = (path: string, parent: string, rank: number | null): ZnodeItem => {
    const znode = tree.get(path) ?? null;
    const owner = znode ? clients.find(({ host }) => host === znode.owner) : formerOwners.get(path);
    const name = path.slice(parent === ROOT ? 1 : parent.length + 1) || ROOT;
    return {
      kind: "znode",
      path,
      label: shortName(name, options.labelLength),
      znode,
      rank,
      badges: znode && options.versions ? badgesOf(znode) : [],
      owner: owner ?? null,
      claim: owner?.claims.find((claim) => claim.znode === path) ?? null,
      watchers: watchers.get(path) ?? [],
      children: [],
      folded: 0,
    };
  };

  const root = createItem(ROOT, ROOT, null);
  const queue = [root];
  for (const item of queue) {
    const parent = item.path;
    const existing = childrenOf(tree, parent).filter((path) => showsSystem || path !== SYSTEM_PATH);
    const absent = missing.get(parent);
    // Missing znodes come first, where a deleted lock or queue znode used to be.
    const paths = absent ? [...absent, ...existing] : existing;
    const isExpanded =
      options.expanded.get(parent) ?? (isRevealed(parent) || queue.length < AUTO_EXPAND_MAX);
    if (!isExpanded) {
      item.folded = paths.length;
      continue;
    }
    // A page item would take as much room as the single sibling that it hides.
    const size = paths.length === pageSize + 1 ? paths.length : pageSize;
    const revealedPage = Math.floor(Math.max(0, paths.findIndex(isRevealed)) / size);
    const wanted = options.pageStarts.get(parent) ?? revealedPage * size;
    const start = Math.max(0, Math.min(wanted, paths.length - size));
    const end = Math.min(paths.length, start + size);
    const ranked = rankedPaths(tree, existing);
    const page = paths.slice(start, end).map((path) => {
      const index = ranked.indexOf(path);
      return createItem(path, parent, index < 0 ? null : index + 1);
    });
    queue.push(...page);
    item.children = page;
    if (start > 0) {
      const earlier = Math.max(0, start - size);
      item.children.unshift({ kind: "earlier", parent, count: start, start: earlier });
    }
    if (end < paths.length) {
      item.children.push({ kind: "later", parent, count: paths.length - end, start: end });
    }
  }
  return root;
}

/** The siblings that get a rank. After an overflow, their order depends on the client's recipe. */
function rankedPaths(tree: Tree, siblings: readonly string[]): string[] {
  const sequential = siblings.filter((path) => tree.get(path)?.sequence !== undefined);
  // A frame's sequence number has no sign.
  const hasOverflowed = sequential.some(
    (path) => /--\d{10}$/.test(path) || (tree.get(path)?.sequence ?? 0) > SEQUENCE_MAX,
  );
  return sequential.length > 1 && !hasOverflowed ? sequential : [];
}

function badgesOf({ data, version, acl }: ZnodeFrame): string[] {
  // Only the user name of "digest:user:hash" is of interest.
  const ids = acl.map(({ id }) => id.replace(/^digest:([^:]*):.*/, "$1"));
  return [
    ...(data ? [`version ${version}`] : []),
    ...(ids.includes("world:anyone") ? [] : [`ACL: ${ids.join(", ")}`]),
  ];
}

/** Groups the paths that are not in the tree by their nearest existing ancestor. */
function missingByParent(tree: Tree, paths: readonly string[]): Map<string, Set<string>> {
  const groups = new Map<string, Set<string>>();
  for (const path of paths) {
    if (tree.get(path)) continue;
    let parent = parentOf(path);
    while (parent !== ROOT && !tree.get(parent)) parent = parentOf(parent);
    groups.set(parent, (groups.get(parent) ?? new Set<string>()).add(path));
  }
  return groups;
}
