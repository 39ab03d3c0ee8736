/**
 * One branch as arrows or as a table, or the comparison. `compare` opens that with another branch if
 * there is one, and `twin` with a replay under other settings.
 */
export type DiagramMode = "arrows" | "table" | "compare" | "twin";
