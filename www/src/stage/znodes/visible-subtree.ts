// Chooses the part of a data tree to draw, and attaches owners and watchers to its znodes.
import type { ClaimFrame, ClientFrame, ZnodeFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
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
  /** The paths that a text needs. They are drawn even if the tree lacks them. */
  required?: readonly string[];
  /** Folds every znode that does not lead to one of these paths, unless the user unfolds it. */
  only?: readonly string[];
  /** The zxids that a text names. A znode that one of them wrote shows it. */
  zxids?: readonly string[];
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
  const { tree, clients, reveal, required = [], only, zxids = [], pageSize } = options;
  const watchers = new Map<string, ClientFrame[]>();
  for (const client of clients) {
    for (const path of watchedPaths(client)) {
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
    ...required,
  ]);
  const isChosen = (path: string): boolean => reveal !== null && leadsTo(path, [reveal]);
  const isRevealed = (path: string): boolean => isChosen(path) || leadsTo(path, required);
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
      badges: znode
        ? [...(options.versions ? badgesOf(znode) : []), ...zxidBadges(znode, zxids)]
        : [],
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
    const all = absent ? [...absent, ...existing] : existing;
    const isThinned = only && !options.expanded.get(parent);
    const paths = isThinned ? all.filter((path) => leadsTo(path, only)) : all;
    const isExpanded =
      options.expanded.get(parent) ?? (isRevealed(parent) || queue.length < AUTO_EXPAND_MAX);
    item.folded = all.length - (isExpanded ? paths.length : 0);
    if (!isExpanded) continue;

    // A page item would take as much room as the single sibling that it hides.
    const size = paths.length === pageSize + 1 ? paths.length : pageSize;
    const revealed = paths.findIndex(paths.some(isChosen) ? isChosen : isRevealed);
    const revealedPage = Math.floor(Math.max(0, revealed) / size);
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

/** A server drops the watches of a closed connection. */
export function watchedPaths({ state, watches }: ClientFrame): string[] {
  if (state === "Closed" || state === "Expired" || state === "Disconnected") return [];
  return [...new Set(watches.map(({ path }) => path))];
}

const leadsTo = (path: string, targets: readonly string[]): boolean =>
  targets.some((target) => path === target || isAncestor(path, target));

/** The card of a znode that is not persistent has its czxid anyway. */
function zxidBadges({ kind, czxid, mzxid }: ZnodeFrame, named: readonly string[]): string[] {
  if (named.length === 0) return [];
  const [created, modified] = [formatZxid(czxid), formatZxid(mzxid)];
  return [
    ...(kind === "persistent" && named.includes(created) ? [`czxid ${created}`] : []),
    ...(modified !== created && named.includes(modified) ? [`mzxid ${modified}`] : []),
  ];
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
