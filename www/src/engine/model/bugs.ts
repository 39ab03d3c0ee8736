// The known bugs (sim/src/simulation/bugs.rs) by subject, and where each one comes from.

export const BUGS = {
  sync: [
    "M01",
    "M02",
    "M03",
    "M04",
    "M07",
    "M08",
    "M09",
    "M11",
    "M12",
    "M14",
    "M16",
    "M18",
    "M18c",
    "M21",
    "M41",
  ],
  election: [
    "M13",
    "M20",
    "M22",
    "M23",
    "M24",
    "M24b",
    "M34",
    "M43",
    "M48",
    "M50",
    "M53",
    "M54",
    "M55",
    "M56",
    "M57",
  ],
  broadcast: ["M19", "M28", "M29", "M30", "M31", "M32", "M33", "M35", "M49"],
  disk: ["M05", "M06", "M10", "M15", "M17", "M25", "M26", "M47"],
  client: ["M27", "M36", "M37", "M38", "M39", "M40", "M42", "M51", "M52"],
  paxos: ["M44", "M45", "M46"],
} as const;
export type Subject = keyof typeof BUGS;
export type Bug = (typeof BUGS)[Subject][number];

export const SUBJECTS = Object.keys(BUGS) as Subject[];
export const ALL_BUGS: readonly Bug[] = Object.values(BUGS).flat().sort();

/** Ignores case, as scripts do. */
export const findBug = (name: string): Bug | undefined =>
  ALL_BUGS.find((bug) => bug.toLowerCase() === name.toLowerCase());

/** The bugs that are based on a report in Apache ZooKeeper's issue tracker, with its number. */
const ISSUES: { readonly [B in Bug]?: number } = {
  M01: 4643,
  M02: 3911,
  M03: 4394,
  M04: 4685,
  M05: 4712,
  M06: 2845,
  M07: 2355,
  M08: 3642,
  M09: 3104,
  M10: 3701,
  M11: 1154,
  M12: 2832,
  M13: 1291,
  M14: 1282,
  M15: 2307,
  M16: 4925,
  M17: 4882,
  M19: 1277,
  M20: 790,
  M21: 962,
  M22: 1732,
  M25: 3144,
  M26: 2325,
  M27: 1412,
  M28: 3526,
  M41: 3306,
  M42: 4306,
  M43: 4203,
  M56: 1419,
  M57: 1343,
};

/** Behavior of Apache ZooKeeper 3.9 that Zablab improves on. */
const APACHE_BEHAVIOR: readonly string[] = ["M47", "M48", "M51", "M52"];

/** Where a bug comes from. `changed` is a rule that was changed on purpose. */
export type BugOrigin = { kind: "reported"; issue: number } | { kind: "changed" | "apache" };

export function originOf(name: string): BugOrigin {
  const bug = findBug(name);
  const issue = bug && ISSUES[bug];
  if (issue) return { kind: "reported", issue };
  return { kind: bug && APACHE_BEHAVIOR.includes(bug) ? "apache" : "changed" };
}

export const isPaxosBug = (bug: Bug): boolean => BUGS.paxos.some((one) => one === bug);

/** The bugs that apply to Paxos, or to Zab. M30, a wrong quorum size, applies to both. */
export const bugsFor = (paxos: boolean): Bug[] =>
  ALL_BUGS.filter((bug) => bug === "M30" || isPaxosBug(bug) === paxos);

/** Bugs whose script violates no invariant, or only one that is checked after a run has ended. */
export const UNDETECTED: { readonly [B in Bug]?: "never" | "afterwards" } = {
  M24: "never",
  M27: "afterwards",
  M41: "afterwards",
  M52: "never",
};
