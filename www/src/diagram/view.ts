// What the space-time diagram shows; empty while it is closed.
export type Shown = "one" | "table" | "compare" | "twin";
export type View = Shown | "";
