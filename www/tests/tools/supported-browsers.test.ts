// The supported browsers: the lint that enforces them, the manual's sentence, and the module's features.
import { readFileSync } from "node:fs";

import { Linter } from "eslint";
import { beforeAll, describe, expect, test } from "vitest";

import { checkScripts } from "../../tools/browsers/check-scripts";
import { checkStyles } from "../../tools/browsers/check-styles";
import type { Finding } from "../../tools/browsers/finding";
import { compileBrowserCheck } from "../../tools/browsers/plugin";
import { REQUIREMENT } from "../../tools/browsers/supported";
import { isSupported } from "../../tools/browsers/web-features";

const read = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));

describe("the check of scripts", () => {
  /** An expression of each class, and the feature that it must be reported as. */
  const REJECTED: [expression: string, feature: string][] = [
    ["[1].toSorted()", "array-by-copy"],
    ["([1] as readonly number[]).with(0, 2)", "array-by-copy"],
    ["new Map().keys().map(String)", "iterator-methods"],
    ["new Set().union(new Set())", "set-methods"],
    ['"a".isWellFormed()', "string-wellformed"],
    ["Object.groupBy([1], String)", "array-group"],
    ["Promise.withResolvers()", "promise-withresolvers"],
    ['URL.canParse("a")', "url-canparse"],
    ["new Intl.Segmenter()", "intl-segmenter"],
    ['document.createElement("div").showPopover()', "popover"],
    ["requestIdleCallback(() => {})", "requestidlecallback"],
    ["/[a--b]/v", "es-x/no-regexp-v-flag"],
    ['new RegExp("a", "v")', "es-x/no-regexp-v-flag"],
    ["/(?i:a)b/", "es-x/no-regexp-modifiers"],
    ['new RegExp("(?<a>x)|(?<a>y)")', "es-x/no-regexp-duplicate-named-capturing-groups"],
  ];
  const ACCEPTED = [
    "[1].map(String).findLast(Boolean)",
    "({ toSorted: () => 1 }).toSorted()",
    "/(?<=a)b/u",
    'new DecompressionStream("gzip")',
    "document.body.inert",
  ];
  const EXPRESSIONS = [...REJECTED.map(([expression]) => expression), ...ACCEPTED];

  /** Each file has one expression in each line after the first. */
  const lines = (wrap: (expression: string) => string): string => EXPRESSIONS.map(wrap).join("\n");
  const FILES = new Map([
    ["module.ts", `export {};\n${lines((one) => `void ${one};`)}`],
    ["Script.svelte", `<script lang="ts">\n${lines((one) => `void ${one};`)}\n</script>`],
    ["Markup.svelte", `<script lang="ts"></script>\n${lines((one) => `<p>{(${one})}</p>`)}`],
  ]);

  let findings: Finding[];
  beforeAll(async () => {
    findings = await checkScripts(FILES);
  }, 120_000);

  test.for([...FILES.keys()])("reports each class of feature, and nothing else, in %s", (file) => {
    const reported = findings
      .filter((finding) => finding.file === file)
      .map(({ line, feature }) => [EXPRESSIONS[line - 2], feature]);
    expect(reported).toEqual(REJECTED);
  });
});

describe("the check of styles", () => {
  function featuresIn(css: string): string[][] {
    const files = { "a.css": `\n\n${css}`, "A.svelte": `<p>a</p>\n<style>\n${css}\n</style>` };
    return Object.entries(files).map((file) => {
      const findings = checkStyles(new Map([file]));
      return [...new Set(findings.map(({ line, feature }) => `${line} ${feature}`))];
    });
  }

  test.for([
    ["p:has(a) { top: 0 }", "has"],
    ["p:not(:global(:has(a))) { top: 0 }", "has"],
    ["p:popover-open { top: 0 }", "popover-open"],
    ["p { & a { top: 0 } }", "nesting"],
    ["p { field-sizing: content }", "field-sizing"],
    ["p { @media print { field-sizing: content } }", "field-sizing"],
    ["p { grid-template-rows: subgrid }", "grid-template-rows: subgrid"],
    ["p { color: light-dark(red, blue) }", "light-dark"],
    ["p { --edge: color-mix(in srgb, red, blue) }", "color-mix"],
    ["p { background: linear-gradient(red, oklch(0 0 0)) }", "oklch"],
    ["p { height: calc(1px + 2lh) }", "lh"],
    ["@starting-style { p { top: 0 } }", "starting-style"],
    ["@media (scripting: none) { p { top: 0 } }", "scripting"],
  ])("reports %s", ([css = "", feature]) => {
    for (const features of featuresIn(css)) expect(features).toContain(`3 ${feature}`);
  });

  test("accepts what came after the Baseline year, if all supported browsers have it", () => {
    const css = "@container (width < 9em) { p { container-type: size; width: min(2cqi, 1dvh) } }";
    expect(featuresIn(css)).toEqual([[], []]);
  });
});

test("the manual names the supported browsers", () => {
  expect(read("../../../docs/reference/lab.md").toString()).toContain(REQUIREMENT.en);
});

test("the script that turns away older browsers is ES5", async () => {
  const config: Linter.Config = { languageOptions: { ecmaVersion: 5, sourceType: "script" } };
  expect(new Linter().verify(await compileBrowserCheck(), config)).toEqual([]);
});

/** MDN's names for the features of LLVM. It has none for `mutable-globals`, which is older. */
const WASM_FEATURES: Record<string, string> = {
  "bulk-memory": "bulk-memory-operations",
  "bulk-memory-opt": "bulk-memory-operations",
  "call-indirect-overlong": "reference-types",
  multivalue: "multi-value",
  "mutable-globals": "api",
  "nontrapping-fptoint": "non-trapping-float-to-int-conversions",
  "reference-types": "reference-types",
  "sign-ext": "sign-extension-operations",
};

test.for(["zablab_wasm", "zablab_explain_wasm"])("the browsers can compile %s", (name) => {
  const bytes = new Uint8Array(read(`../../src/engine/wasm/${name}_bg.wasm`));
  const module = new WebAssembly.Module(bytes);
  const [section] = WebAssembly.Module.customSections(module, "target_features");
  // A feature that the module uses is a plus sign, the length of its name, and the name.
  const used = Array.from(
    new TextDecoder().decode(section).matchAll(/\+.([a-z\d-]+)/gs),
    ([, feature = ""]) => feature,
  );
  expect(used).not.toEqual([]);
  expect(used.filter((one) => !isSupported(`webassembly.${WASM_FEATURES[one]}`))).toEqual([]);
});
