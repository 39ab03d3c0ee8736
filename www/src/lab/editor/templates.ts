// The scripts that a new scenario can start from.
import {
  PAXOS_PRESETS,
  type PaxosPreset,
  paxosSetup,
} from "../../engine/model/setups/paxos-presets";
import { SCRIPT_HEADER } from "../../engine/model/setups/presets";

/** A client's session would be a transaction that a typed problem does not have. */
export const NEW_SCRIPT = `${SCRIPT_HEADER}\ngiven servers 3\n\nstart all\n`;
export const ESTABLISHED_SCRIPT = `${SCRIPT_HEADER}\ngiven servers 3\ngiven established\n\nc1: connect 1,2,3\n`;

const SNAP_SCRIPT = `${SCRIPT_HEADER}
given servers 3
given commit-log-count 3
given log-diff 0
given established

c1: connect 3,2,1
`;

const DIVERGED_SCRIPT = `${SCRIPT_HEADER}
given servers 3
given log 2,3: 1:1..1:2
given log 1: 1:1..1:3
given log 2,3: 2:1..2:2

start all
`;

const ACCEPTED_SCRIPT = `${SCRIPT_HEADER}
given paxos acceptors 3
given paxos proposers 2
given delay 10ms
given promised A2: (3,P2)
given accepted A3: (3,P2) "blue"
`;

const SITES_SCRIPT = `${SCRIPT_HEADER}
given servers 5
given site dc1: 1,2
given site dc2: 3,4
given site dc3: 5
given established

c1: connect 1..5
`;

function paxosTemplate(preset: PaxosPreset) {
  const { script, actions } = paxosSetup({ preset });
  const lines = actions.map((line) => `${line}\n`).join("");
  return { name: `paxos.${preset}` as const, script: `${script}\n${lines}` };
}

export const TEMPLATES = [
  { name: "election", script: NEW_SCRIPT } as const,
  { name: "established", script: ESTABLISHED_SCRIPT } as const,
  { name: "snap", script: SNAP_SCRIPT } as const,
  { name: "diverged", script: DIVERGED_SCRIPT } as const,
  { name: "sites", script: SITES_SCRIPT } as const,
  ...PAXOS_PRESETS.map(paxosTemplate),
  { name: "accepted", script: ACCEPTED_SCRIPT } as const,
];
