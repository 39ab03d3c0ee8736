// Loads scenario scripts. They are bundled in three files, because they compress well together.
import { fileOf, type Scenario } from "../scenarios";
import type { Topic } from "../scenario-topics";

const clients = () => import("./clients");
const faults = () => import("./faults");
const protocol = () => import("./protocol");

const BUNDLES: Record<Topic, typeof clients> = {
  "data-model": clients,
  sessions: clients,
  watches: clients,
  consistency: clients,
  recipes: clients,
  availability: faults,
  recovery: faults,
  sync: faults,
  storage: faults,
  membership: faults,
  overview: protocol,
  elections: protocol,
  broadcast: protocol,
  epochs: protocol,
  paxos: protocol,
};

export async function scriptOf(scenario: Scenario): Promise<string> {
  const script = (await BUNDLES[scenario.topic]()).default[`./${fileOf(scenario)}`];
  if (script === undefined) throw new Error(`${fileOf(scenario)} does not exist`);
  return script;
}

const markOf = (line: string): string | undefined => /^mark (\S+)/.exec(line)?.[1];

export const marksOf = (script: string): string[] => [
  "start",
  ...script.split("\n").flatMap((line) => markOf(line) ?? []),
];

const SETUP_LINE = /^(\s*$|#|zablab |given |start |expect |\w+: connect )/;
const READY_LINE =
  /^run until (leads\(\d\) and all\(|state\(\w+\) == CONNECTED |count\(ClientConnected\))/;

/** Returns the lines up to a mark, or without one the lines that start servers and connect clients. */
export function scriptPrefix(script: string, mark: string | undefined): string {
  const lines = script.split("\n");
  if (mark !== undefined)
    return lines.slice(0, lines.findIndex((line) => markOf(line) === mark) + 1).join("\n");
  let end = 0;
  for (const [at, line] of lines.entries()) {
    if (READY_LINE.test(line)) end = at + 1;
    else if (!SETUP_LINE.test(line)) break;
  }
  return lines.slice(0, end).join("\n");
}
