// Groups the messages between a follower and its leader by the phase that the follower reports.
import type { Phase, Sid } from "../../../engine/types";
import { serverHost } from "../../../engine/model/hosts";
import type { BranchRecord } from "../../../engine/model/record/branch-record";
import { PHASES } from "../zab-phases";

export type PhaseMessage = { kind: string; toLeader: boolean };

/** A message belongs to the phase before the step that sends or receives it. Repeats are omitted. */
export function messagesByPhase(
  record: BranchRecord,
  position: number,
  follower: Sid,
  leader: Sid,
): Map<Phase, PhaseMessage[]> {
  const groups = new Map<Phase, PhaseMessage[]>(PHASES.map((phase) => [phase, []]));

  const hosts = [follower, leader].map(serverHost);
  const phaseBefore: Phase[] = ["Election"];
  for (let step = 0; step < position; step += 1) {
    const changed = record.frame(step)?.servers.find(({ sid }) => sid === follower);
    phaseBefore.push(changed?.up?.phase ?? phaseBefore[step] ?? "Election");
  }

  for (const { flight, sent, end } of record.lives) {
    const { kind, from, to, quiet } = flight;
    if (quiet || !hosts.includes(from) || !hosts.includes(to)) continue;

    const toLeader = to === serverHost(leader);
    const phase = phaseBefore[toLeader ? sent : (end ?? Infinity)];
    const group = phase && groups.get(phase);
    if (!group?.some((one) => one.kind === kind && one.toLeader === toLeader)) {
      group?.push({ kind, toLeader });
    }
  }

  return groups;
}
