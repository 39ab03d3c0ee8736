// Turns the options of a new Paxos run into a script. See docs/reference/scripts.md.
import { type RunSetup, SCRIPT_HEADER } from "./presets";

export const PAXOS_PRESETS = ["one", "two", "partitioned", "quiet"] as const;
export type PaxosPreset = (typeof PAXOS_PRESETS)[number];

export type PaxosOptions = {
  /** Every process is proposer, acceptor and learner. */
  peers: boolean;
  acceptors: number;
  proposers: number;
  learners: number;
  /** Network latency in milliseconds. */
  delay: number;
  /** Duration of an fsync in milliseconds. */
  sync: number;
  seed: number;
  preset: PaxosPreset;
};

export const PAXOS_DEFAULT: PaxosOptions = {
  peers: false,
  acceptors: 3,
  proposers: 2,
  learners: 1,
  delay: 10,
  sync: 1,
  seed: 1,
  preset: "one",
};

/** Whether there are enough processes for the preset. */
export const supportsPreset = (
  preset: PaxosPreset,
  { peers, acceptors, proposers }: PaxosOptions,
): boolean => {
  if (preset === "two") return (peers ? acceptors : proposers) >= 2;
  return preset !== "partitioned" || (!peers && proposers >= 2 && acceptors >= 3);
};

export const paxosScript = (options: PaxosOptions): string =>
  [
    SCRIPT_HEADER,
    ...(options.peers
      ? [`given paxos peers ${options.acceptors}`]
      : [
          `given paxos acceptors ${options.acceptors}`,
          `given paxos proposers ${options.proposers}`,
          ...(options.learners > 0 ? [`given paxos learners ${options.learners}`] : []),
        ]),
    `given seed ${options.seed}`,
    `given delay ${options.delay}ms`,
    `given fsync-time ${options.sync}ms`,
    "",
  ].join("\n");

/** The actions at time zero: partitions, then proposals. */
export const paxosActions = (options: PaxosOptions): string[] => {
  const [first, second] = options.peers ? ["A1", "A2"] : ["P1", "P2"];
  const preset = supportsPreset(options.preset, options) ? options.preset : "one";
  switch (preset) {
    case "one":
      return [`${first}: propose "v1"`];
    case "two":
      return [`${first}: propose "v1"`, `${second}: propose "v2"`];
    // Each proposer reaches a different majority.
    case "partitioned":
      return [
        `partition P2 from A${options.acceptors}`,
        "partition P1 from A1",
        'P1: propose "v1"',
        'P2: propose "v2"',
      ];
    case "quiet":
      return [];
  }
};

export function paxosSetup(changes: Partial<PaxosOptions> = {}): RunSetup {
  const options = { ...PAXOS_DEFAULT, ...changes };
  return { script: paxosScript(options), actions: paxosActions(options) };
}
