// The keys, the tooltips, the inspector and the index call each state of a log entry the same.
import { afterAll, expect, test } from "vitest";

import { LANGUAGES } from "../../src/i18n/language";
import { setLanguage, tOptional } from "../../src/i18n/t.svelte";

const STATES = [
  "memory",
  "disk",
  "stored",
  "committed",
  "applied",
  "truncated",
  "torn",
  "snapshot",
] as const;

const keysOf = (state: (typeof STATES)[number]) =>
  [
    `stage.key.${state}`,
    `stage.key.${state}.short`,
    `logs.state.${state}`,
    `pieces.tile.${state}`,
    `inspector.entry.${state}`,
    `index.record.${state}.name`,
  ] as const;

afterAll(() => setLanguage("en"));

test.each(LANGUAGES)("in %s, each state has one name of its own", async (language) => {
  await setLanguage(language);
  const names = STATES.map((state) => [
    ...new Set(keysOf(state).flatMap((key) => tOptional(key)?.toLowerCase() ?? [])),
  ]);
  expect(names.filter((own) => own.length !== 1)).toEqual([]);
  expect(new Set(names.flat()).size).toBe(STATES.length);
});
