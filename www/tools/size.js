// Prints the transfer size of the built page, and fails if a part exceeds its limit.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename } from "node:path";

const KB = 1000;
const DIST = new URL("../dist/", import.meta.url);

/** The compressed size of a file, or its plain size if the build did not compress it. */
const transferSize = (extension) => (file) => {
  const size = (name) => statSync(new URL(name, DIST), { throwIfNoEntry: false })?.size;
  return size(`${file}.${extension}`) ?? size(file);
};
const gzip = transferSize("gz");
const brotli = transferSize("br");
const read = (file) => readFileSync(new URL(file, DIST));
const sum = (files, sizeOf) => files.reduce((total, file) => total + sizeOf(file), 0);

/** A script and all its static imports. */
const withImports = (file, found = new Set()) => {
  if (found.has(file)) return found;
  found.add(file);
  const folder = new URL(file, DIST);
  const imports = /(?:^|[;}\s])(?:import|export)(?:[\w*{}\s,$]+from)?\s*["'](\.[^"']+\.js)["']/g;
  for (const [, path] of read(file).toString().matchAll(imports)) {
    withImports(new URL(path, folder).href.slice(DIST.href.length), found);
  }
  return found;
};

const all = readdirSync(DIST, { recursive: true }).map((file) => file.replaceAll("\\", "/"));
const html = read("index.html").toString();
const named = (pattern) => [...html.matchAll(pattern)].map(([, path]) => path.replace(/^\.\//, ""));

const styles = named(/<link[^>]+rel="stylesheet"[^>]+href="([^"]+)"/g);
const entries = named(/<script[^>]+src="([^"]+)"/g);
const workers = all.filter((file) => /(^|\/)worker-[^/]+\.js$/.test(file));
// The stage also waits for the messages of one language, and for the recorded default run.
const largest = (pattern) =>
  all
    .filter((file) => pattern.test(file))
    .sort((a, b) => gzip(b) - gzip(a))
    .slice(0, 1);
const data = [...largest(/first-view-.+\.js$/), ...largest(/(first-run|front-door)-.+\.js$/)];
const page = largest(/(lab|front)-page-.+\.js$/);
const firstView = [
  ...new Set([...entries, ...page, ...workers, ...data].flatMap((file) => [...withImports(file)])),
];
const recorded = all.filter((file) => /first-step-.+\.js$/.test(file));
const lazy = all.filter(
  (file) => file.endsWith(".js") && ![...firstView, ...recorded].includes(file),
);
const fonts = all.filter((file) => file.endsWith(".woff2"));
const logReader = all.filter((file) => /zablab_explain.+\.wasm$/.test(file));
const wasm = all.filter((file) => file.endsWith(".wasm") && !logReader.includes(file));

function lazyBudget(file) {
  // The script tab of the editor contains CodeMirror.
  if (basename(file).startsWith("ScriptTab-")) return 110 * KB;
  return 70 * KB;
}

const rows = [
  ["HTML and its CSS", "gzip", sum(["index.html", ...styles], gzip), 32 * KB],
  ["scripts of the first view, worker included", "gzip", sum(firstView, gzip), 180 * KB],
  ...lazy.map((file) => [`later: ${basename(file)}`, "gzip", gzip(file), lazyBudget(file)]),
  ["zablab.html", "plain", read("zablab.html").length, 8000 * KB],
  ["the largest recorded run of a lesson", "brotli", Math.max(...recorded.map(brotli)), 25 * KB],
  ["later: wasm of the log reader", "brotli", sum(logReader, brotli), 220 * KB],
  ["fonts", "woff2", sum(fonts, gzip), 100 * KB],
  ["wasm", "brotli", sum(wasm, brotli), 900 * KB],
];
if (entries.length === 0 || wasm.length === 0) {
  console.log("dist/ is incomplete: it has no script or no WebAssembly module");
  process.exitCode = 1;
}
for (const [what, how, size, budget] of rows) {
  const verdict = size > budget ? "OVER BUDGET" : "ok";
  const kb = (bytes) => (bytes / KB).toFixed(1).padStart(7);
  console.log(`${what.padEnd(44)} ${kb(size)} kB ${how.padEnd(6)} of ${kb(budget)}  ${verdict}`);
  if (size > budget) process.exitCode = 1;
}
