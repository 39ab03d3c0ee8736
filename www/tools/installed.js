// Succeeds if node_modules matches package-lock.json, which is much faster than `npm ci`.
// With --omit=dev, the test and lint tools may be missing.
import { readFileSync } from "node:fs";

const read = (name) => {
  const text = readFileSync(new URL(`../${name}`, import.meta.url), "utf8");
  return JSON.parse(text).packages;
};

const isFresh = () => {
  const { "": _page, ...wanted } = read("package-lock.json");
  const installed = read("node_modules/.package-lock.json");
  const omitsDev = process.argv.includes("--omit=dev");
  // Optional packages are for other platforms.
  const all = Object.entries(wanted).every(
    ([folder, { version, optional, dev, devOptional }]) =>
      installed[folder]?.version === version || optional || (omitsDev && (dev || devOptional)),
  );
  return all && Object.keys(installed).every((folder) => folder in wanted);
};

try {
  process.exitCode = isFresh() ? 0 : 1;
} catch {
  // Nothing is installed yet.
  process.exitCode = 1;
}
