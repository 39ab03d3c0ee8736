// Prints lessons as they play, reports their defects and writes their `card.json`.
// See docs/develop/lessons.md.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { createServer, runnerImport } from "vite";

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const refuse = (reason) => {
  console.error(`${reason}\nusage: npm run lesson -- [--zh] [--quiet] [--short] [--seeds N] ID…`);
  process.exit(2);
};
const options = {
  zh: { type: "boolean" },
  quiet: { type: "boolean" },
  short: { type: "boolean" },
  seeds: { type: "string" },
};
const { values, positionals: ids } = (() => {
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(error.message);
  }
})();
if (ids.length === 0) refuse("no lesson given");
if (!/^\d+$/.test(values.seeds ?? "0")) refuse(`--seeds ${values.seeds}: expected a number`);
for (const id of ids)
  if (!existsSync(here(`../../lessons/course/${id}/run.json`)))
    refuse(`lessons/course/${id}/run.json does not exist`);

// Node cannot import TypeScript by itself.
const { messages } = (await runnerImport(here("messages.ts"))).module;
const { outline } = (await runnerImport(here("outline/plugin.ts"))).module;
const vite = await createServer({
  configFile: false,
  root: here(".."),
  plugins: [svelte({ configFile: false, prebundleSvelteLibraries: false }), messages, outline],
  logLevel: "error",
  server: { middlewareMode: true, ws: false, watch: null },
  ssr: { external: ["svelte"] },
  optimizeDeps: { noDiscovery: true },
});
const { loadCore, checkLesson, checkShortVersion, SEEDS } = await vite.ssrLoadModule(
  here("check-lesson.ts"),
);
await loadCore();

async function checkShort(id) {
  const report = await checkShortVersion(id);
  if (!report) throw new Error("short.en.md does not exist");
  return report;
}

for (const id of ids) {
  const checked = values.short ? checkShort(id) : checkLesson(id, Number(values.seeds ?? SEEDS));
  const report = await checked.catch((error) => {
    console.log(`${id}: DEFECT ${error.message}`);
    process.exitCode = 1;
  });
  if (!report) continue;
  const { readings, answerSpread, card, defects } = report;
  if (!values.quiet) {
    console.log(readings.get(values.zh ? "zh-CN" : "en").join("\n"));
    for (const [correct, draws] of answerSpread)
      console.log(`${correct} is correct for: ${[...new Set(draws)].join(" | ")}`);
  }
  const times = [...readings].map(([language, lines]) => `${language} ${lines.at(-1)}`);
  console.log(
    `${id}: ${times.join(", ")}; practice: ${[...answerSpread].map(([correct, { length }]) => `${length} ${correct}`).join(", ")}`,
  );
  for (const defect of defects) console.log(`${id}: DEFECT ${defect}`);
  if (defects.length > 0) process.exitCode = 1;

  // Each version updates only its own part of the card.
  const file = here(`../../lessons/course/${id}/card.json`);
  const saved = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  const updated = { ...saved, ...(values.short ? { short: card.short } : card) };
  writeFileSync(file, `${JSON.stringify(updated, null, 2)}\n`);
}
await vite.close();
