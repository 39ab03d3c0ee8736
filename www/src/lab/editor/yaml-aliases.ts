// Resolves the aliases of a Compose file, whose variables the simulator reads line by line.
import { isScalar, parseDocument, visit } from "yaml";

/** Replaces each alias of a scalar with its value. Other text, and all line numbers, stay the same. */
export function withoutAliases(text: string): string {
  const document = parseDocument(text);
  let result = "";
  let offset = 0;
  visit(document, {
    Alias(_, alias) {
      const target = alias.resolve(document);
      if (!alias.range || !isScalar(target)) return;
      const [start, end] = alias.range;
      const value = String(target.value).replace(/\s+/g, " ").trim();
      result += text.slice(offset, start) + JSON.stringify(value);
      offset = end;
    },
  });
  return result + text.slice(offset);
}
