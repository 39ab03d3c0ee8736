// The last part of `npm run lint`: fails if the page uses a feature that a supported browser lacks.
import { readdirSync, readFileSync } from "node:fs";

import { checkScripts } from "./check-scripts.ts";
import { checkStyles } from "./check-styles.ts";
import { allows, EXCEPTIONS } from "./exceptions.ts";
import type { Sources } from "./finding.ts";

const SRC = new URL("../../src/", import.meta.url);

function readSources(): Sources {
  const files = readdirSync(SRC, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => /\.(ts|svelte|css)$/.test(file) && !file.endsWith(".d.ts"));
  return new Map(files.map((file) => [file, readFileSync(new URL(file, SRC), "utf8")]));
}

const sources = readSources();
const findings = [...(await checkScripts(sources)), ...checkStyles(sources)];

const errors = findings
  .filter((finding) => !EXCEPTIONS.some((exception) => allows(exception, finding)))
  .map(({ file, line, feature, message }) => `www/src/${file}:${line}: ${message} [${feature}]`);

for (const exception of EXCEPTIONS) {
  const used = findings.filter((one) => allows(exception, one)).map(({ feature }) => feature);
  for (const feature of exception.features.filter((name) => !used.includes(name)))
    errors.push(`the exception for '${feature}' is unused`);
}

if (errors.length > 0) {
  console.error([...new Set(errors)].join("\n"));
  console.error(
    "\nAvoid a feature that a supported browser lacks. If the page works without it, " +
      "give the reason in www/tools/browsers/exceptions.ts.",
  );
  process.exitCode = 1;
}
