// Builds the script lines that actions send to the simulator (docs/reference/scripts.md).
import { LASTING_SESSION, SCRIPT_LINE_MAX } from "../../engine/model/setups/script-text";
import type { ClientFrame, Sid } from "../../engine/types";

export const isTooLong = (line: string): boolean => [...line].length > SCRIPT_LINE_MAX;

/** The durations that a fault can have, in seconds. */
export const DURATION_RANGE = { min: 0.001, max: 3600 };

/** Adds a duration to a fault. Without one, the fault lasts until it is repaired. */
export const withDuration = (line: string, seconds: number | null): string =>
  seconds === null ? line : `${line} for ${Math.round(seconds * 1000)}ms`;

export const connectLine = (client: string, servers: readonly Sid[]): string =>
  `${client}: connect ${servers.join(",")}`;

/** Like `connectLine`, for a session that outlasts a failover. */
export const lastingConnectLine = (client: string, servers: readonly Sid[]): string =>
  `${connectLine(client, servers)} ${LASTING_SESSION}`;

/** Rotates the list of servers so that a client tries `first` before the others. */
export function startingAt(first: Sid | undefined, servers: readonly Sid[]): Sid[] {
  const index = first === undefined ? 0 : Math.max(0, servers.indexOf(first));
  return [...servers.slice(index), ...servers.slice(0, index)];
}

/** Returns the first of c1, c2, … that no client uses. */
export function newClientName(clients: readonly Pick<ClientFrame, "name">[]): string {
  let number = clients.length + 1;
  while (clients.some(({ name }) => name.toLowerCase() === `c${number}`)) number += 1;
  return `c${number}`;
}

/** Returns the line for a typed command, and the length of the prefix that was added to it. */
export function commandLine(
  client: string | null,
  typed: string,
): { line: string; offset: number } {
  const prefix = client === null || /^\s*[\w-]+:/.test(typed) ? "" : `${client}: `;
  return { line: prefix + typed.trimEnd(), offset: prefix.length };
}

/** Why a line was refused. A syntax error has a column, and the message "POSITION: CAUSE". */
export type LineError = { message: string; column?: number };

/** Splits the position off a syntax error, and makes its column relative to the typed text. */
export function locateError(
  { message, column }: LineError,
  offset: number,
): { message: string; column: number | null } {
  if (column === undefined) return { message, column: null };
  const afterPosition = message.slice(message.indexOf(":") + 1).trimStart();
  return { message: afterPosition, column: Math.max(1, column - offset) };
}

/** A link between two hosts, by their names in a script. */
export type Link = readonly [string, string];

/** Covers a set of links with few `partition` or `heal` lines, so that Undo needs few steps. */
export function linkLines(keyword: "partition" | "heal", links: readonly Link[]): string[] {
  const lines: string[] = [];
  let rest = links;
  for (let first = rest[0]; first; first = rest[0]) {
    const peersOf = (host: string): string[] => [
      ...new Set(rest.flatMap(([a, b]) => (a === host ? [b] : b === host ? [a] : []))),
    ];
    const right = peersOf(first[0]);
    const left = [...new Set(rest.flat())].filter((host) =>
      right.every((peer) => peersOf(host).includes(peer)),
    );
    lines.push(`${keyword} ${left.join(",")} from ${right.join(",")}`);
    const covers = (a: string, b: string): boolean => left.includes(a) && right.includes(b);
    rest = rest.filter(([a, b]) => !covers(a, b) && !covers(b, a));
  }
  return lines;
}

/** Starting points for the command field. */
export const EXAMPLES = {
  requests: [
    'multi { create /a; create /a/b; set /a "x" version 0 }',
    "create /a times 5",
    "set /a bytes 1000",
    "reconfig leaving 3",
  ],
  recipes: [
    "lock /lock",
    "unlock /lock",
    "run-for-master /election",
    'put /queue "item"',
    "take /queue",
  ],
  script: [
    "crash 1",
    "partition 1 from 2,3",
    "delay 1->2 500ms",
    "hold 1->2 *",
    "slow-disk 1 200ms",
    "heal",
  ],
} as const;
