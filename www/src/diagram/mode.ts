/** One branch as arrows or as a table, two branches, or a branch and a variant of its run. */
export type DiagramMode = "arrows" | "table" | "compare" | "twin";
