// A seeded random user: seeks, injects and repairs faults, undoes and switches branches.
import type { Lab } from "../../src/engine/model/lab.svelte";
import {
  PAXOS_DEFAULT,
  PAXOS_PRESETS,
  paxosActions,
  paxosScript,
} from "../../src/engine/model/setups/paxos-presets";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";

export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed, 0x9e3779b1);
  }

  /** A number from 0 to below 1. */
  share(): number {
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    return this.#state / 2 ** 32;
  }

  below(count: number): number {
    return Math.floor(this.share() * count);
  }

  one<T>(all: readonly T[]): T {
    const one = all[this.below(all.length)];
    if (one === undefined) throw new Error("nothing to choose from");
    return one;
  }
}

/** Opens an ensemble, or occasionally a Paxos run. */
export function begin(lab: Lab, dice: Dice): Promise<boolean> {
  const seed = dice.below(1000);
  const timing = dice.one(["", "", "given jitter 8ms\n", "given scheduler random\n"]);
  if (dice.below(8) === 0) {
    const choice = { ...PAXOS_DEFAULT, seed, preset: dice.one(PAXOS_PRESETS) };
    return lab.opener.open(paxosScript(choice) + timing, paxosActions(choice));
  }
  const choice = {
    ...DEFAULT,
    seed,
    servers: dice.one([3, 3, 4, 5]),
    observer: dice.below(4) === 0,
    clients: 2,
    election: dice.one([0, 1, 2, 3, 3, 3, 3, 3] as const),
  };
  return lab.opener.open(scriptOf(choice) + timing, actionsOf(choice));
}

/** Performs one random command, which the simulator may refuse. */
export async function wander(lab: Lab, dice: Dice): Promise<void> {
  const inThePast = (): Promise<boolean> => {
    lab.player.seekDisplayTime(lab.duration * (1 - dice.share() ** 3));
    return act(lab, dice);
  };
  const here = (): Promise<boolean> => act(lab, dice);
  await dice.one([
    here,
    here,
    here,
    inThePast,
    inThePast,
    () => lab.edits.undo(),
    () => lab.edits.switchBranch(dice.one(lab.lanes).id),
  ])();
}

function act(lab: Lab, dice: Dice): Promise<boolean> {
  const { servers = [], clients = [], flights = [] } = lab.picture ?? {};
  if (flights.length > 0 && dice.below(3) === 0) {
    const { flight, held } = dice.one(flights);
    return lab.edits.step(
      held ? `release ${flight.lane}` : `${dice.one(["hold", "drop", "deliver"])} ${flight.id}`,
    );
  }
  const names = servers.map(({ sid, paxos }) => paxos?.name ?? String(sid));
  return lab.edits.act(
    randomAction(
      dice,
      names,
      clients.map(({ name }) => name),
    ),
  );
}

/** Returns a fault, a repair or a request. A run without clients is taken for Paxos. */
export function randomAction(
  dice: Dice,
  names: readonly string[],
  clients: readonly string[],
): string {
  const a = dice.one(names);
  const b = dice.one(names.filter((name) => name !== a));
  const faults = [
    `crash ${a}`,
    `crash ${a} keep all`,
    "start all",
    "start all",
    `partition ${a} from ${b}`,
    `partition ${a}->${b}`,
    "heal",
    "heal",
    `delay ${a}->${b} 300ms`,
    `slow-disk ${a} 200ms`,
    `fail-disk ${a}`,
    `pause ${a}`,
    "resume all",
    `jitter ${a}->${b} 50ms`,
    `packet-loss ${a}->${b} 30`,
    `torn-write ${a}`,
    `drift-clock ${a} 50000`,
    "force-election",
    `chaos seed ${dice.below(99)} every 2s times 3`,
  ];
  if (clients.length === 0)
    return dice.one([dice.one(faults), `P${1 + dice.below(2)}: propose "v${dice.below(9)}"`]);
  const rules = [
    `hold ${a}->${b} PROPOSAL`,
    `drop ${a}->${b} ACK`,
    "release",
    `isolate ${a}`,
    `block-port ${a} ${dice.one(["quorum", "election"])}`,
  ];
  const asks = [
    "create /a",
    "create /e ephemeral",
    "create /s sequential times 3",
    'set /a "x"',
    "exists /a watch",
    "delete /a",
    "lock /l",
    "crash",
    `connect ${a}`,
  ];
  return dice.one([dice.one([...faults, ...rules]), `${dice.one(clients)}: ${dice.one(asks)}`]);
}
