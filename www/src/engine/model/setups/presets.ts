// Turns the options of a new ensemble into a script. See docs/reference/scripts.md.

/** The first line of every new script. Without it, a script runs the first protocol. */
export const SCRIPT_HEADER = "zablab script 2";

/** Which servers start: all, all but the last, or none. */
export type Preset = "together" | "late" | "down";

export const SERVERS_MAX = 9;
/** The values of `electionAlg`. Current ZooKeeper supports only 3. */
export const ELECTIONS = [0, 1, 2, 3] as const;
export type Election = (typeof ELECTIONS)[number];

export type EnsembleOptions = {
  servers: number;
  /** Makes the last server an observer. */
  observer: boolean;
  reconfig: boolean;
  election: Election;
  clients: number;
  /** Network latency in milliseconds. */
  delay: number;
  /** Duration of an fsync in milliseconds. */
  sync: number;
  seed: number;
  preset: Preset;
};

/** The arguments of `Lab.open`: a script, and the actions to apply at time zero. */
export type RunSetup = { script: string; actions: string[] };

export const DEFAULT: EnsembleOptions = {
  servers: 3,
  observer: false,
  reconfig: false,
  election: 3,
  clients: 1,
  delay: 10,
  sync: 1,
  seed: 1,
  preset: "together",
};

function clientNames(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `c${index + 1}`);
}

export function scriptOf(options: EnsembleOptions): string {
  return [
    SCRIPT_HEADER,
    `given servers ${options.servers}`,
    ...(options.observer && options.servers > 1 ? [`given observers ${options.servers}`] : []),
    ...(options.election === DEFAULT.election ? [] : [`given election-alg ${options.election}`]),
    ...(options.reconfig ? ["given reconfig on", "given skip-acl on"] : []),
    `given seed ${options.seed}`,
    `given delay ${options.delay}ms`,
    `given fsync-time ${options.sync}ms`,
    ...(options.clients > 0 ? [`given clients ${clientNames(options.clients).join(" ")}`] : []),
    "",
  ].join("\n");
}

/** The actions that start the servers and connect the clients. */
export function actionsOf({ preset, servers, clients }: EnsembleOptions): string[] {
  if (preset === "down") return [];
  const starting = preset === "late" && servers > 1 ? `1..${servers - 1}` : "all";
  const all = Array.from({ length: servers }, (_, index) => index + 1);
  // Each client tries a different server first.
  const connects = clientNames(clients).map((name, index) => {
    const first = index % servers;
    return `${name}: connect ${[...all.slice(first), ...all.slice(0, first)].join(",")}`;
  });
  return [`start ${starting}`, ...connects];
}

export function ensembleSetup(changes: Partial<EnsembleOptions> = {}): RunSetup {
  const options = { ...DEFAULT, ...changes };
  return { script: scriptOf(options), actions: actionsOf(options) };
}
