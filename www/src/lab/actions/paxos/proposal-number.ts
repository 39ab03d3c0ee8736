// Suggests the next proposal number.
import type { ServerFrame } from "../../../engine/types";

const ROUND_MAX = 2 ** 32 - 1;

/** The lowest round above all that a running process has used or promised. */
export function nextRound(servers: readonly ServerFrame[]): number {
  const states = servers.flatMap(({ paxos }) => paxos?.up ?? []);
  const rounds = states.flatMap(({ used_round, promised }) => [used_round, promised?.round ?? 0]);
  return Math.min(ROUND_MAX, Math.max(0, ...rounds) + 1);
}
