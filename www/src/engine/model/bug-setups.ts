// The ensemble that each known bug needs.
import { type Bug, isPaxosBug } from "./bugs";
import { paxosSetup } from "./paxos-presets";
import { type EnsembleOptions, ensembleSetup, type RunSetup } from "./presets";

/** Bugs that need more than the default ensemble. */
const REQUIREMENTS: { readonly [B in Bug]?: Partial<EnsembleOptions> & { given?: string } } = {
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

/** An ensemble that has the bug, with no scripted faults. */
export function bugSetup(bug: Bug): RunSetup {
  const { given, ...options } = REQUIREMENTS[bug] ?? {};
  const { script, actions } = isPaxosBug(bug) ? paxosSetup() : ensembleSetup(options);
  return { script: `${script}${given ? `given ${given}\n` : ""}given bug ${bug}\n`, actions };
}
