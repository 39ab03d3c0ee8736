// `cargo xtask test` runs a sample of the page's tests, and `cargo xtask test rest` the others.
// Both shorten the long sweeps. Vitest by itself runs everything, as `cargo xtask test all` does.
// No other file may select tests, which `cargo xtask tidy` checks.
import { crc32 } from "node:zlib";

type Files = { include: string[]; exclude: string[] };

const { ZABLAB_TEST_PART: PART = "whole", ZABLAB_TEST_ROTATION = "0" } = process.env;
/** Selects the cases of the short sweeps. CI derives it from the commit. */
const ROTATION = Number(ZABLAB_TEST_ROTATION);
/** A sample has every tenth case of a sweep. */
const STRIDE = 10;

/** The options of a test that is too long for CI. */
export const LONG: { skip: boolean } = { skip: PART !== "whole" };

/** The options of a single test in `tests/sweeps`, which would otherwise run in both parts. */
export const ONLY_IN_REST: { skip: boolean } = { skip: PART === "sample" };

/** The seed of the property tests. Only a whole run picks a new one each time. */
export const PROPERTY_SEED: { seed?: number } = PART === "whole" ? {} : { seed: ROTATION };

/** Returns this part's cases of a sweep. Only the files in `tests/sweeps` run in both parts. */
export function casesOfPart<Case>(cases: readonly Case[]): Case[] {
  const isSampled = (index: number): boolean => index % STRIDE === 0;
  return cases.filter((_, index) => PART === "whole" || isSampled(index) === (PART === "sample"));
}

/** Returns the seeds, the cases or the size of a long sweep. CI runs the short version. */
export function sweepOf<Extent>({ short, whole }: { short: Extent; whole: Extent }): Extent {
  return PART === "whole" ? whole : short;
}

/** Returns the cases of a long sweep, whose short version has one in every `stride`. */
export function thinned<Case>(cases: readonly Case[], stride: number): readonly Case[] {
  const first = ROTATION % Math.min(stride, cases.length);
  return sweepOf({ short: cases.filter((_, index) => index % stride === first), whole: cases });
}

/** Returns the options of a test that CI runs for one in every `stride` commits, by its name. */
export function inTurn(name: string, stride: number): { skip: boolean } {
  return { skip: PART !== "whole" && crc32(name) % stride !== ROTATION % stride };
}

/**
 * Returns this part's test files, as globs. Those that are `named` belong to `theirPart`, the
 * `shared` ones to both parts, and the others to the opposite part.
 */
export function filesOfPart(
  all: string,
  named: string[],
  theirPart: "sample" | "rest",
  shared: string[] = [],
): Files {
  if (PART === "whole") return { include: [all], exclude: [] };
  if (PART === theirPart) return { include: [...named, ...shared], exclude: [] };
  return { include: [all], exclude: named };
}
