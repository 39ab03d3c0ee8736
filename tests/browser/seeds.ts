// The determinism check that wasm/tests runs natively: one script, run with each of many seeds.

export const SEEDS = Array.from({ length: 1000 }, (_, seed) => seed);
export const SEEDS_SCRIPT = new URL("../../wasm/tests/common/seeds.zls", import.meta.url);
export const SEEDS_HASH = new URL("../../wasm/tests/common/seeds.hash", import.meta.url);

/** Returns the 64-bit FNV-1a hash of the little-endian bytes of hexadecimal trace hashes. */
export function combineHashes(hashes: string[]): string {
  let combined = 0xcbf29ce484222325n;
  for (const byte of hashes.flatMap((hash) => [...Buffer.from(hash, "hex").reverse()])) {
    combined = BigInt.asUintN(64, (combined ^ BigInt(byte)) * 0x100000001b3n);
  }
  return combined.toString(16).padStart(16, "0");
}
