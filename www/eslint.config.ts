import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import css from "@eslint/css";
import js from "@eslint/js";
import type { ESLint } from "eslint";
import { defineConfig, globalIgnores } from "eslint/config";
import svelte from "eslint-plugin-svelte";
import typescript from "typescript-eslint";

import { noColorLiterals } from "./tools/eslint/no-color-literals.ts";
import { noProtocolLogic } from "./tools/eslint/no-protocol-logic.ts";

/** The repository root. Patterns are relative to it because `tests/browser` is linted too. */
const basePath = fileURLToPath(new URL("..", import.meta.url));

/** Generated files, and files that predate the linters. Only the project's rules apply to them. */
export const unlinted: string[] = readFileSync(`${basePath}.prettierignore`, "utf8")
  .split(/\r?\n/)
  .filter((line) => line.startsWith("/"))
  .map((line) => line.slice(1));

// ESLint and typescript-eslint declare incompatible types for the same rule interface.
const zablab = {
  rules: { "no-color-literals": noColorLiterals, "no-protocol-logic": noProtocolLogic },
} as unknown as ESLint.Plugin;

const configs = defineConfig([
  globalIgnores(["www/dist", "www/src/engine/wasm", "www/src/i18n/placeholders.d.ts"]),
  { plugins: { zablab } },
  {
    files: ["**/*.{js,ts,mts,svelte}"],
    ignores: unlinted,
    extends: [js.configs.recommended, typescript.configs.strict, svelte.configs.recommended],
    // TypeScript reports undefined names, and knows the globals of each environment.
    rules: { "no-undef": "off" },
  },
  { files: ["**/*.{ts,mts}"], languageOptions: { parser: typescript.parser } },
  {
    files: ["**/*.svelte"],
    extends: [svelte.configs.base],
    languageOptions: { parserOptions: { parser: typescript.parser } },
  },
  { files: ["www/src/**/*.css"], plugins: { css }, language: "css/css" },
  {
    files: ["www/src/**/*.{ts,svelte,css}"],
    ignores: ["www/src/ui/styles/tokens.css"],
    rules: { "zablab/no-color-literals": "error" },
  },
  { files: ["www/src/**/*.{ts,svelte}"], rules: { "zablab/no-protocol-logic": "error" } },
  {
    // These modules look up the style and name of each state, and have examples of them.
    files: ["www/src/{stage/pieces,i18n}/**/*.{ts,svelte}"],
    rules: { "zablab/no-protocol-logic": ["error", { allowStateLiterals: true }] },
  },
]);

export default configs.map((config) => ({ ...config, basePath }));
