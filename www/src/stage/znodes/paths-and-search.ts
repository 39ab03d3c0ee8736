// Znode paths: parsing, display names and search.
import type { ZnodeFrame } from "../../engine/types";
import type { Tree } from "../../engine/model/record/data-history";

export const ROOT = "/";
/** The subtree that ZooKeeper reserves for itself. */
export const SYSTEM_PATH = "/zookeeper";

/** The prefix by which a recipe recognizes its own znode after a connection loss. */
const PROTECTION_PREFIX = /^_c_[0-9a-f-]{16,}-(?=.)/;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || ROOT;

export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1) || ROOT;

export const isAncestor = (ancestor: string, path: string): boolean =>
  ancestor !== path && (ancestor === ROOT || path.startsWith(`${ancestor}/`));

/** Returns the name without a protection prefix, shortened in the middle to `max` characters. */
export const shortName = (name: string, max: number): string =>
  elide(name.replace(PROTECTION_PREFIX, ""), max);

/** Removes the ids that recipes put in names and data to recognize their own znodes. */
export const withoutOwnerIds = (text: string): string =>
  text.replaceAll(/_c_[0-9a-f]{16}-(?:\d+-)?(?=\S)| ?"[0-9a-f]{16}"/g, "");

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

const childIndexes = new WeakMap<Tree, Map<string, string[]>>();

/** Returns the paths of a znode's children in display order. Results are cached per tree. */
export function childrenOf(tree: Tree, parent: string): readonly string[] {
  if (!tree.get(parent)?.num_children) return [];
  const index = childIndexes.get(tree) ?? new Map<string, string[]>();
  childIndexes.set(tree, index);
  const children = index.get(parent) ?? tree.children(parent).map(({ path }) => path);
  index.set(parent, children);
  return children;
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
  if (needle !== "" && tree.get(ROOT)) visit(ROOT);
  return matches;
}
