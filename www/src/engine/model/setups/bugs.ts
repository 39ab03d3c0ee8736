// Looks up known bugs in the generated copy of the core's table.
import { BUG_DEFINITIONS, type SUBJECTS } from "../../bug-definitions";

export type Bug = keyof typeof BUG_DEFINITIONS;
type Subject = (typeof SUBJECTS)[number];

export const ALL_BUGS = Object.keys(BUG_DEFINITIONS) as readonly Bug[];

export const bugsAbout = (subject: Subject): Bug[] =>
  ALL_BUGS.filter((bug) => BUG_DEFINITIONS[bug].subject === subject);

/** Ignores case, as scripts do. */
export const findBug = (name: string): Bug | undefined =>
  ALL_BUGS.find((bug) => bug.toLowerCase() === name.toLowerCase());

/** Where a bug comes from. `changed` is a rule that was changed on purpose. */
export type BugOrigin = { kind: "reported"; issue: number } | { kind: "changed" | "apache" };

export function originOf(name: string): BugOrigin {
  const bug = findBug(name);
  return bug ? BUG_DEFINITIONS[bug].origin : { kind: "changed" };
}

export const isPaxosBug = (bug: Bug): boolean => BUG_DEFINITIONS[bug].subject === "paxos";

/** The bugs that apply to Paxos, or to Zab. M30, a wrong quorum size, applies to both. */
export const bugsFor = (paxos: boolean): Bug[] =>
  ALL_BUGS.filter((bug) => bug === "M30" || isPaxosBug(bug) === paxos);
