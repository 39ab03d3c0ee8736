// Flattens a tree into the rows of the Znodes tab.
import { childrenOf, ROOT, SYSTEM_PATH } from "./paths-and-search";
import type { Tree } from "../../engine/model/record/data-history";

export type Row = {
  path: string;
  depth: number;
  /** Undefined for a znode without children. */
  expanded: boolean | undefined;
  /** The position among the siblings, from 1, and their number. */
  position: number;
  siblings: number;
};

/** What a row shows after the znode's name. */
export type RowText = {
  data?: string;
  note: string;
  /** Shows the note as a warning. */
  alert?: boolean;
  /** Highlights the row. */
  changed?: boolean;
};

/** Znodes with more children start folded. */
const AUTO_EXPAND_MAX = 100;

/** `overrides` holds the znodes that the user has unfolded (true) or folded (false). */
export function treeRows(tree: Tree, overrides: ReadonlyMap<string, boolean>): Row[] {
  const rows: Row[] = [];
  const visit = (path: string, depth: number, position: number, siblings: number): void => {
    const children = childrenOf(tree, path);
    const byDefault = path === ROOT || (path !== SYSTEM_PATH && children.length <= AUTO_EXPAND_MAX);
    const expanded = children.length === 0 ? undefined : (overrides.get(path) ?? byDefault);
    rows.push({ path, depth, expanded, position, siblings });
    if (!expanded) return;
    children.forEach((child, index) => visit(child, depth + 1, index + 1, children.length));
  };
  if (tree.get(ROOT)) visit(ROOT, 0, 1, 1);
  return rows;
}

export const flatRows = (paths: readonly string[]): Row[] =>
  paths.map((path, index) => ({
    path,
    depth: 0,
    expanded: undefined,
    position: index + 1,
    siblings: paths.length,
  }));
