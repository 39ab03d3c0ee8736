// Finds CSS that a supported browser lacks, in style sheets and in the styles of components.
import css from "@eslint/css";
import { Linter } from "eslint";
import postcss from "postcss";
import { parse } from "svelte/compiler";

import type { Finding, Sources } from "./finding.ts";
import { BASELINE_YEAR, isSupported } from "./web-features.ts";

const CONFIG: Linter.Config = {
  files: ["**/*.css"],
  plugins: { css },
  language: "css/css",
  rules: { "css/use-baseline": ["error", { available: BASELINE_YEAR }] },
};

const STRING_OR_URL = /"[^"]*"|url\([^)]*\)/g;
const FUNCTION_OR_DIMENSION = /[a-z][\w-]*\(|(?<![\w#-])-?[\d.]+[a-z]+/gi;

export function checkStyles(sources: Sources): Finding[] {
  const linter = new Linter();
  return [...sources].flatMap(([file, text]) => {
    const sheet = file.endsWith(".css") ? text : file.endsWith(".svelte") ? stylesOf(text) : "";
    if (sheet === "") return [];
    const problems = linter.verify(exposeValues(sheet), CONFIG, "sheet.css");
    return problems.flatMap((problem) => findingOf(file, problem));
  });
}

/** Returns a component's style sheet, on the same lines as in the component. */
function stylesOf(component: string): string {
  const start = component.search(/^<style/m);
  if (start < 0) return "";
  const styles = parse(component.slice(start), { modern: true }).css?.content.styles ?? "";
  return component.slice(0, start).replace(/.+/g, "") + styles;
}

/**
 * The rule skips custom properties and the arguments of functions. So each declaration is followed
 * by a plain one on the same line, which lists all its functions and dimensions.
 */
function exposeValues(sheet: string): string {
  // The rule does not look into a pseudo-class that it does not know.
  const root = postcss.parse(sheet.replaceAll(":global(", ":is("));
  root.walkDecls((declaration) => {
    if (declaration.prop === "all") return;
    const parts = declaration.value.replace(STRING_OR_URL, "").match(FUNCTION_OR_DIMENSION) ?? [];
    const value = parts
      .filter((part) => part !== "var(")
      .join(" ")
      .replaceAll("(", "()");
    if (value !== "") declaration.cloneAfter({ prop: "all", value, raws: { before: "" } });
  });
  // The rule also skips the declarations of an at-rule that is nested in a style rule.
  root.walkAtRules(({ parent, nodes = [] }) => {
    if (parent?.type !== "rule") return;
    for (const node of nodes.filter(({ type }) => type === "decl"))
      node.replaceWith(
        postcss.rule({ selector: "&", raws: { before: "", after: "" } }).append(node.clone()),
      );
  });
  return root.toString();
}

function findingOf(
  file: string,
  { fatal, message, messageId, line }: Linter.LintMessage,
): Finding[] {
  if (fatal) throw new Error(`cannot parse the styles of ${file}:${line}: ${message}`);
  const [name = "", property = ""] = Array.from(message.matchAll(/'@?(.+?)'/g), ([, word]) => word);
  // A feature that came after the Baseline year may still be in all supported browsers.
  if (keysOf(messageId, name, property).some(isSupported)) return [];
  return [{ file, line, feature: property ? `${property}: ${name}` : name, message }];
}

/** Returns the keys under which MDN may list the subject of a message. */
function keysOf(messageId: string | undefined, name: string, property: string): string[] {
  switch (messageId) {
    case "notBaselineProperty":
      return [`css.properties.${name}`];
    case "notBaselinePropertyValue":
      return [`css.properties.${property}.${name}`];
    case "notBaselineAtRule":
      return [`css.at-rules.${name}`];
    case "notBaselineMediaCondition":
      return [`css.at-rules.media.${name}`];
    case "notBaselineSelector":
      return [`css.selectors.${name}`];
    case "notBaselineFunction":
      return [`css.types.${name}`, `css.types.color.${name}`];
    default:
      return [`css.types.length.${name.startsWith("cq") ? "container_query_length_units" : name}`];
  }
}
