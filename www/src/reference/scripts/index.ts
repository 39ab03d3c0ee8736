// The script of a scenario, and the part of it that lies before a moment. Scripts come in three files: together they pack well.
import { fileOf } from "../scenarios";

export async function scriptOf(id: string): Promise<string> {
  const group = /^(av|bg|fa)/.test(id) ? import("./faults") : /^(dm|rc|se|wa)/.test(id) ? import("./clients") : import("./protocol");
  const script = (await group).default[`./${fileOf(id)}`];
  if (script === undefined) throw new Error(`there is no ${fileOf(id)}`);
  return script;
}

const markOf = (line: string): string | undefined => /^mark (\S+)/.exec(line)?.[1];

export const marksOf = (script: string): string[] => ["start", ...script.split("\n").flatMap((line) => markOf(line) ?? [])];

const PREPARES = /^(\s*$|#|zablab |given |start |expect |\w+: connect )/;
const IS_READY = /^run until (leads\(\d\) and all\(|state\(\w+\) == CONNECTED |count\(ClientConnected\))/;

/** The lines before a mark; without one, the start-up, in which all servers start and clients connect. Empty if there are none. */
export function before(script: string, mark: string | undefined): string {
  const lines = script.split("\n");
  if (mark !== undefined) return lines.slice(0, lines.findIndex((line) => markOf(line) === mark) + 1).join("\n");
  let end = 0;
  for (const [at, line] of lines.entries()) {
    if (IS_READY.test(line)) end = at + 1;
    else if (!PREPARES.test(line)) break;
  }
  return lines.slice(0, end).join("\n");
}
