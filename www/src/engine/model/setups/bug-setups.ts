// The ensemble that each known bug needs.
import { BUG_DEFINITIONS } from "../../bug-definitions";
import { type Bug, isPaxosBug } from "./bugs";
import { paxosSetup } from "./paxos-presets";
import { type EnsembleOptions, ensembleSetup, type RunSetup } from "./presets";

/** How a bug's ensemble differs from the default one. */
type Requirements = Partial<EnsembleOptions> & { given?: string };

/** An ensemble that has the bug, with no scripted faults. */
export function bugSetup(bug: Bug): RunSetup {
  const { given, ...options }: Requirements = BUG_DEFINITIONS[bug].ensemble;
  const { script, actions } = isPaxosBug(bug) ? paxosSetup() : ensembleSetup(options);
  return { script: `${script}${given ? `given ${given}\n` : ""}given bug ${bug}\n`, actions };
}
