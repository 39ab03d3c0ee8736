// What the supported browsers have, according to MDN's data in the package `web-features`.
import { browsers, features } from "web-features";

import { OLDEST_VERSIONS } from "./supported.ts";

type Browser = keyof typeof OLDEST_VERSIONS;
/** The first version of each browser that has a feature completely. */
type Support = Partial<Record<Browser, string>>;

const BROWSERS = Object.keys(OLDEST_VERSIONS) as Browser[];

const isInAllBrowsers = (support: Support): boolean =>
  BROWSERS.every((browser) => {
    const since = support[browser]?.replace("≤", "");
    const oldest = OLDEST_VERSIONS[browser];
    return since !== undefined && since.localeCompare(oldest, "en", { numeric: true }) <= 0;
  });

function releaseYear(browser: Browser): number {
  const oldest = OLDEST_VERSIONS[browser];
  const release = browsers[browser].releases.find(({ version }) => version === oldest);
  if (!release) throw new Error(`web-features does not know ${browser} ${oldest}`);
  return new Date(release.date).getUTCFullYear();
}

/** All supported browsers were released after this year, so they have every feature of its Baseline. */
export const BASELINE_YEAR: number = Math.min(...BROWSERS.map(releaseYear)) - 1;

/** The parts of each feature, by its id. A part has a key such as `css.properties.zoom`. */
const PARTS = Object.entries(features).flatMap(([id, feature]) =>
  feature.kind === "feature" ? [{ id, parts: feature.status.by_compat_key ?? {} }] : [],
);

/** The ids of the features that the supported browsers have with all their parts. */
export const SUPPORTED_FEATURES: string[] = PARTS.filter(({ parts }) => {
  const all = Object.values(parts);
  return all.length > 0 && all.every(({ support }) => isInAllBrowsers(support));
}).map(({ id }) => id);

/** The support of every part, by its key. */
const SUPPORT: ReadonlyMap<string, Support> = new Map(
  PARTS.flatMap(({ parts }) => Object.entries(parts).map(([key, part]) => [key, part.support])),
);

/** Returns false for an unknown key. */
export const isSupported = (key: string): boolean => isInAllBrowsers(SUPPORT.get(key) ?? {});
