// Finds built-ins, Web APIs and regular expressions that a supported browser lacks.
//
// Distinguishing `array.map` from `iterator.map` needs types. ESLint's parser for Svelte would
// build a TypeScript program for each component, which takes minutes. So the components are
// converted to TypeScript first, and one program serves all files.
import { createRequire, SourceMap, type SourceMapPayload } from "node:module";
import { fileURLToPath } from "node:url";

import { ESLint, type Linter } from "eslint";
import baseline from "eslint-plugin-baseline-js";
import ts from "typescript";
import typescript from "typescript-eslint";

import type { Finding, Sources } from "./finding.ts";
import { BASELINE_YEAR, isSupported, SUPPORTED_FEATURES } from "./web-features.ts";

type Script = {
  file: string;
  code: string;
  /** Leads from the code of a component back to its source. */
  map?: SourceMap;
};

const require = createRequire(import.meta.url);
// Under Vitest, an import of this package would be transformed, which takes seconds.
const { svelte2tsx } = require("svelte2tsx") as typeof import("svelte2tsx");
const SRC = fileURLToPath(new URL("../../src/", import.meta.url)).replaceAll("\\", "/");

/** The newest library, so that a method that is too new has a type to be found by. */
const COMPILER_OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ["lib.esnext.d.ts", "lib.dom.d.ts"],
  types: [],
  strict: true,
};
const AMBIENT_TYPES = [
  require.resolve("svelte2tsx/svelte-shims-v4.d.ts"),
  require.resolve("svelte2tsx/svelte-jsx-v4.d.ts"),
  require.resolve("svelte/package.json").replace("package.json", "types/index.d.ts"),
];
/** MDN lists methods under `Array`, so the rule would miss those of a `readonly T[]`. */
const READONLY_TYPES = `
  interface ReadonlyArray<T> extends Array<T> {}
  interface ReadonlySet<T> extends Set<T> {}
  interface ReadonlyMap<K, V> extends Map<K, V> {}`;

export async function checkScripts(sources: Sources): Promise<Finding[]> {
  const scripts = new Map<string, Script>();
  for (const [file, text] of sources) {
    if (file.endsWith(".svelte")) scripts.set(`${SRC}${file}.ts`, convertComponent(file, text));
    if (file.endsWith(".ts")) scripts.set(`${SRC}${file}`, { file, code: text });
  }

  const overrideConfig = configFor(createProgram(scripts));
  const eslint = new ESLint({ cwd: SRC, overrideConfigFile: true, overrideConfig });
  const findings: Finding[] = [];
  for (const [filePath, script] of scripts) {
    const [result] = await eslint.lintText(script.code, { filePath });
    findings.push(...(result?.messages ?? []).flatMap((problem) => findingOf(script, problem)));
  }
  return findings;
}

function convertComponent(file: string, text: string): Script {
  const { code, map } = svelte2tsx(text, { filename: file, isTsFile: true });
  return { file, code, map: new SourceMap(JSON.parse(map.toString()) as SourceMapPayload) };
}

function createProgram(scripts: ReadonlyMap<string, Script>): ts.Program {
  const texts = new Map(Array.from(scripts, ([path, { code }]) => [path, code]));
  texts.set(`${SRC}readonly-types.d.ts`, READONLY_TYPES);
  const host = ts.createCompilerHost(COMPILER_OPTIONS, true);
  host.fileExists = (path) => texts.has(path) || ts.sys.fileExists(path);
  host.readFile = (path) => texts.get(path) ?? ts.sys.readFile(path);
  return ts.createProgram([...AMBIENT_TYPES, ...texts.keys()], COMPILER_OPTIONS, host);
}

function configFor(program: ts.Program): Linter.Config {
  const options = {
    available: BASELINE_YEAR,
    includeWebApis: { preset: "type-aware" },
    includeJsBuiltins: { preset: "type-aware" },
  };
  const esx = require("eslint-plugin-es-x") as ESLint.Plugin;
  return {
    files: ["**/*.ts"],
    languageOptions: { parser: typescript.parser, parserOptions: { programs: [program] } },
    linterOptions: { noInlineConfig: true },
    plugins: { baseline: baseline as ESLint.Plugin, "es-x": esx },
    rules: { "baseline/use-baseline": ["error", options], ...regExpRules(esx) },
  };
}

/** The Baseline rule does not read patterns. These rules reject those of later ECMAScript editions. */
function regExpRules(esx: ESLint.Plugin): Linter.RulesRecord {
  const { rules = {} } = esx.configs?.[`flat/restrict-to-es${BASELINE_YEAR}`] as Linter.Config;
  const names = Object.keys(rules).filter((name) => name.startsWith("es-x/no-regexp-"));
  return Object.fromEntries(names.map((name) => [name, "error"]));
}

function findingOf({ file, map }: Script, problem: Linter.LintMessage): Finding[] {
  const { ruleId, fatal, message, line, column } = problem;
  if (fatal) throw new Error(`cannot parse ${file}: ${message}`);
  // A message without a rule says that a comment for `npm run lint` has no effect here.
  if (ruleId === null) return [];

  // A feature that came after the Baseline year may still be in all supported browsers.
  const feature = /Feature ID: ([\w-]+)/.exec(message)?.[1] ?? ruleId;
  if (SUPPORTED_FEATURES.includes(feature) || isSupported(webApiKeyOf(message))) return [];

  const entry = map?.findEntry(line - 1, column - 1);
  const sourceLine = entry && "originalLine" in entry ? entry.originalLine + 1 : line;
  return [{ file, line: sourceLine, feature, message }];
}

/** Returns MDN's key for the interface or the member that a message is about. */
function webApiKeyOf(message: string): string {
  const [, member, owner] = /^The '(\w+)' member of (\w+) instances/.exec(message) ?? [];
  return owner ? `api.${owner}.${member}` : `api.${/^'(\w+)'/.exec(message)?.[1]}`;
}
