// Lists the built-ins that a supported browser lacks altogether, from MDN's data.
import { createRequire } from "node:module";

import type { BrowserName, CompatData, Identifier } from "@mdn/browser-compat-data";

import { OLDEST_VERSIONS } from "../../tools/browsers/supported";

/** A partial implementation counts, but one behind a flag or under another name does not. */
function isInAllBrowsers({ __compat: data }: Identifier): boolean {
  return Object.entries(OLDEST_VERSIONS).every(([browser, oldest]) =>
    [data?.support[browser as BrowserName] ?? []].flat().some((statement) => {
      const { version_added: since, flags, prefix, alternative_name } = statement;
      if (!since || flags || prefix || alternative_name) return false;
      return since.replace("≤", "").localeCompare(oldest, "en", { numeric: true }) <= 0;
    }),
  );
}

const membersOf = (parent: Identifier): [string, Identifier][] =>
  Object.entries(parent).filter(([name]) => name !== "__compat") as [string, Identifier][];

function missingIn(name: string, owner: Identifier): string[] {
  if (!isInAllBrowsers(owner)) return [name];
  return membersOf(owner)
    .filter(([, member]) => !isInAllBrowsers(member))
    .flatMap(([key]) => {
      const member = key.replace(/_static$/, "").replace(/^(.+)_event$/, "on$1");
      // The data does not always say whether a member is static.
      const paths = [`${name}.${member}`, `${name}.prototype.${member}`];
      return name === "Window" ? [member] : paths;
    });
}

/** Returns paths such as `Array.prototype.toSorted`. Some of them exist in no browser. */
export function missingBuiltIns(): string[] {
  const { api, javascript } = createRequire(import.meta.url)(
    "@mdn/browser-compat-data",
  ) as CompatData;
  const owners = [...membersOf(api), ...membersOf(javascript["builtins"] ?? {})];
  return owners.flatMap(([name, owner]) => missingIn(name, owner));
}
