// Znode paths: parsing, display names, sibling order and search.
import type { ZnodeFrame } from "../core/types";
import type { Tree } from "./trees";

export const ROOT = "/";
/** The subtree that ZooKeeper reserves for itself. */
export const SYSTEM_PATH = "/zookeeper";

/** The counter that the server appends to the name of a sequential znode. */
const SEQUENCE_SUFFIX = /\d{10}$/;
/** The prefix by which a recipe recognizes its own znode after a connection loss. */
const PROTECTION_PREFIX = /^_c_[0-9a-f-]{16,}-(?=.)/;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || ROOT;

export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1) || ROOT;

export const hasSequenceSuffix = (path: string): boolean => SEQUENCE_SUFFIX.test(path);

export const isAncestor = (ancestor: string, path: string): boolean =>
  ancestor !== path && (ancestor === ROOT || path.startsWith(`${ancestor}/`));

/** Returns the name without a protection prefix, shortened in the middle to `max` characters. */
export const shortName = (name: string, max: number): string =>
  elide(name.replace(PROTECTION_PREFIX, ""), max);

function elide(text: string, max: number): string {
  const chars = [...text];
  if (chars.length <= max) return text;
  const tail = Math.floor((max - 1) / 2);
  return `${chars.slice(0, max - 1 - tail).join("")}…${chars.slice(-tail).join("")}`;
}

/** Returns the quoted start of a znode's data, or "" if the data is empty. */
export function dataPreview({ data }: ZnodeFrame, max: number): string {
  if (!data) return "";
  const chars = [...data.replaceAll(/\s/g, " ")];
  return `"${chars.length > max ? `${chars.slice(0, max - 1).join("")}…` : chars.join("")}"`;
}

/** Sequential znodes sort last, by their counter. Other names sort naturally. */
function sortKey(path: string): string {
  const name = nameOf(path);
  if (hasSequenceSuffix(name)) return `\uffff${name.slice(-10)}${name}`;
  return name.replaceAll(/\d+/g, (digits) => digits.padStart(10, "0"));
}

export function sortSiblings(paths: readonly string[]): string[] {
  return paths
    .map((path) => ({ path, key: sortKey(path) }))
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
    .map(({ path }) => path);
}

const childIndexes = new WeakMap<Tree, Map<string, string[]>>();

/** Returns the paths of a znode's children in display order. */
export function childrenOf(tree: Tree, parent: string): readonly string[] {
  let index = childIndexes.get(tree);
  if (!index) {
    index = new Map();
    for (const path of sortSiblings([...tree.keys()])) {
      if (path === ROOT) continue;
      const siblings = index.get(parentOf(path));
      if (siblings) siblings.push(path);
      else index.set(parentOf(path), [path]);
    }
    childIndexes.set(tree, index);
  }
  return index.get(parent) ?? [];
}

/** Returns the paths, in tree order, whose path or data contains `query`, ignoring case. */
export function searchTree(tree: Tree, query: string): string[] {
  const needle = query.trim().toLowerCase();
  const matches: string[] = [];
  const visit = (path: string): void => {
    const texts = [path, tree.get(path)?.data ?? ""];
    if (texts.some((text) => text.toLowerCase().includes(needle))) matches.push(path);
    childrenOf(tree, path).forEach(visit);
  };
  if (needle !== "" && tree.has(ROOT)) visit(ROOT);
  return matches;
}
