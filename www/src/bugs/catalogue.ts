// The known bugs (sim/src/bugs.rs) by their subjects, and an ensemble in which each can do harm.
import { PAXOS_DEFAULT, paxosActs, paxosScript } from "../shell/paxos-presets";
import { actsOf, type Choice, DEFAULT, scriptOf } from "../shell/presets";

export const BUGS = {
  sync: ["M01", "M02", "M03", "M04", "M07", "M08", "M09", "M11", "M12", "M14", "M16", "M18", "M18c", "M21", "M41"],
  election: ["M13", "M20", "M22", "M23", "M24", "M24b", "M34", "M43", "M48", "M50"],
  broadcast: ["M19", "M28", "M29", "M30", "M31", "M32", "M33", "M35", "M49"],
  disk: ["M05", "M06", "M10", "M15", "M17", "M25", "M26", "M47"],
  client: ["M27", "M36", "M37", "M38", "M39", "M40", "M42", "M51", "M52"],
  paxos: ["M44", "M45", "M46"],
} as const;
export type Subject = keyof typeof BUGS;
export type Bug = (typeof BUGS)[Subject][number];

export const SUBJECTS = Object.keys(BUGS) as Subject[];
export const ALL_BUGS: readonly Bug[] = Object.values(BUGS).flat().sort();

/** As in a script, case does not matter. */
export const bugCalled = (name: string): Bug | undefined => ALL_BUGS.find((bug) => bug.toLowerCase() === name.toLowerCase());

const isOfPaxos = (bug: Bug): boolean => BUGS.paxos.some((one) => one === bug);

/** Those that Paxos processes can have, or servers. Both count majorities. */
export const bugsFor = (paxos: boolean): Bug[] => ALL_BUGS.filter((bug) => bug === "M30" || isOfPaxos(bug) === paxos);

/** Those whose script breaks no invariant, or only one that is checked after a run has ended, which it never does here. */
export const UNSEEN: { readonly [B in Bug]?: "never" | "afterwards" } = { M24: "never", M27: "afterwards", M41: "afterwards", M52: "never" };

/** Where three plain servers are not enough. */
const NEEDS: { readonly [B in Bug]?: Partial<Choice> & { given?: string } } = {
  M09: { servers: 5 },
  M19: { given: "counter all: 0xfffffffc" },
  M22: { servers: 5 },
  M23: { servers: 5 },
  M24: { servers: 5 },
  M28: { given: "read-only-mode on" },
  M29: { servers: 4, observer: true },
  M30: { servers: 4 },
  M49: { servers: 4, reconfig: true },
  M50: { servers: 5 },
};

/** A run with this bug in which nothing is prepared. */
export function freeRun(bug: Bug): { script: string; acts: string[] } {
  const line = `given bug ${bug}\n`;
  if (isOfPaxos(bug)) return { script: paxosScript(PAXOS_DEFAULT) + line, acts: paxosActs(PAXOS_DEFAULT) };
  const { given, ...choice } = { ...DEFAULT, ...NEEDS[bug] };
  return { script: scriptOf(choice) + (given ? `given ${given}\n` : "") + line, acts: actsOf(choice) };
}
