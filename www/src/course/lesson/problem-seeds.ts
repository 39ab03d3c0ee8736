// Picks the seed of the next generated problem, and avoids near repeats: problems with the same
// set-up and the same answer as a recent one.
import type { WorkerClient } from "../../engine/worker-client";
import { spareCore } from "../../engine/model/reruns/spare-simulator";
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
import { digest, workKey } from "../../engine/model/storage/student-work";
import { asVersion1 } from "../../engine/model/storage/version-1-script";
import { type Drawn, generatePractice, seedBase, solvePractice } from "./generate-problem";

/** The seeds of a template differ in four digits, which can be read out in class. */
const SEED_MAX = 9_999;
/** The number of recent problems of a template that a new one must differ from. */
const RECENT_MAX = 12;
const CANDIDATES = 100;
/** The number of candidates that are simulated, if no candidate has a new set-up. */
const SIMULATED_MAX = 16;
/** A single number from a longer range shifts epochs, zxids or data without changing the reasoning. */
const CASES_MAX = 4;

/** Several numbers from one range are server ids or log lengths, which only relabel a problem. */
const isRelabeling = ({ isRange, picks, size }: Drawn): boolean =>
  isRange && (picks.length > 1 || size > CASES_MAX);

/** Names the case that a seed generates, regardless of how its servers and epochs are numbered. */
export const setupOf = (template: string, seed: number): string =>
  generatePractice(template, seed)
    .drawn.filter((line) => !isRelabeling(line))
    .map(({ picks }) => [...picks].sort().join())
    .join(" ");

/** Returns the answer's key and, if that stands for a drawn server, the server. */
async function answersOf(client: WorkerClient, template: string, seed: number): Promise<string[]> {
  const practice = generatePractice(template, seed);
  const key = await solvePractice(client, practice);
  const name = [...template.matchAll(/ \{(\w+)\}=(\S+)/g)].find((pair) => pair[2] === key)?.[1];
  return name === undefined ? [key] : [key, `=${practice.draw.get(name)}`];
}

/**
 * Returns the first candidate that is not a near repeat, or else the one that repeats the oldest
 * problem. `recent` has the latest seed last. `client` is called only if answers must be compared.
 */
async function leastRepeated(
  template: string,
  candidates: readonly number[],
  recent: readonly number[],
  client: () => WorkerClient,
): Promise<number> {
  const recentSetups = recent.map((seed) => setupOf(template, seed));
  const unseen = candidates.find((seed) => !recentSetups.includes(setupOf(template, seed)));
  if (unseen !== undefined) return unseen;

  const known = new Map<number, string[]>();
  const answers = async (seed: number): Promise<string[]> => {
    const found = known.get(seed) ?? (await answersOf(client(), template, seed));
    known.set(seed, found);
    return found;
  };
  const lastRepeat = async (seed: number): Promise<number> => {
    const setup = setupOf(template, seed);
    const own = await answers(seed);
    for (const [index, other] of [...recent.entries()].reverse()) {
      if (recentSetups[index] !== setup) continue;
      if ((await answers(other)).some((answer) => own.includes(answer))) return index;
    }
    return -1;
  };
  let best = { seed: candidates[0] ?? 1, index: Infinity };
  for (const seed of candidates.slice(0, SIMULATED_MAX)) {
    const index = await lastRepeat(seed);
    if (index < 0) return seed;
    if (index < best.index) best = { seed, index };
  }
  return best.seed;
}

const keyOf = (template: string): string => workKey("seeds", digest(asVersion1(template)));

const recentSeeds = (template: string): number[] =>
  readStored<number[]>("browser", keyOf(template), (seeds) => seeds.every(Number.isInteger)) ?? [];

/** Records that the user has seen a problem. */
export function recordSeed(template: string, seed: number): void {
  const others = recentSeeds(template).filter((other) => other !== seed);
  writeStored("browser", keyOf(template), [...others, seed].slice(-RECENT_MAX));
}

export async function pickSeed(template: string, startCore = spareCore): Promise<number> {
  const random = (): number => seedBase(template) + 1 + Math.floor(Math.random() * SEED_MAX);
  const candidates = Array.from({ length: CANDIDATES }, random);
  let core: WorkerClient | undefined;
  const client = (): WorkerClient => (core ??= startCore());
  try {
    return await leastRepeated(template, candidates, recentSeeds(template), client);
  } catch {
    // The page reports a failed simulator when it opens the problem.
    return random();
  } finally {
    core?.close();
  }
}
