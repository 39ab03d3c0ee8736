// Loading messages: whatever fails or overlaps, no message key is returned as text.
import { beforeEach, expect, test, vi } from "vitest";

import { readMessages } from "../../tools/messages";

const FINDING = "finding.someServer";
const [EN, ZH] = [readMessages("en"), readMessages("zh-CN")];

/** Runs before each fetch of `language/part`. A test makes it wait or throw. */
let beforeFetch: (file: string) => Promise<void> | void;

let i18n: typeof import("../../src/i18n/t.svelte");
beforeEach(async () => {
  beforeFetch = () => undefined;
  vi.resetModules();
  const files = await import("../../src/i18n/fetch-messages");
  const { fetchMessages } = files;
  vi.spyOn(files, "fetchMessages").mockImplementation(async (language, part) => {
    await beforeFetch(`${language}/${part}`);
    return fetchMessages(language, part);
  });
  i18n = await import("../../src/i18n/t.svelte");
});

function failOn(pattern: RegExp): void {
  beforeFetch = (file) => {
    if (pattern.test(file)) throw new Error("offline");
  };
}

/** Delays the matching files until the returned function is called. */
function hold(pattern: RegExp): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  beforeFetch = (file) => (pattern.test(file) ? released : undefined);
  return release;
}

test("the first view fetches one part, in one language", async () => {
  const fetched: string[] = [];
  beforeFetch = (file) => void fetched.push(file);
  await i18n.setLanguage("zh-CN");
  expect(i18n.t("lesson.all")).toBe(ZH["lesson.all"]);
  expect(new Set(fetched)).toEqual(new Set(["zh-CN/first-view"]));
});

test("a message is empty until its part has been fetched on demand", async () => {
  expect(i18n.t("scenario.all")).toBe("");
  await expect.poll(() => i18n.t("scenario.all")).toBe(EN["scenario.all"]);
});

test("a part is usable when its load resolves, even if a later load is still pending", async () => {
  const release = hold(/findings/);
  const first = i18n.loadMessages();
  const second = i18n.loadFindings();
  await first;
  expect([i18n.isKey("scenario.all"), i18n.isKey(FINDING)]).toEqual([true, false]);
  release();
  await second;
  expect([i18n.isKey("scenario.all"), i18n.isKey(FINDING)]).toEqual([true, true]);
});

test("a part that fails rejects, does not affect other parts, and can be retried", async () => {
  failOn(/remainder/);
  await expect(i18n.loadMessages()).rejects.toThrow("offline");
  await i18n.loadFindings();
  failOn(/^$/);
  await i18n.loadMessages();
  expect([i18n.isKey(FINDING), i18n.t("scenario.all")]).toEqual([true, EN["scenario.all"]]);
});

test("a translation that fails to load falls back to English", async () => {
  await i18n.setLanguage("zh-CN");
  failOn(/zh-CN\/remainder/);
  await i18n.loadMessages();
  expect([i18n.t("lesson.all"), i18n.t("scenario.all")]).toEqual([
    ZH["lesson.all"],
    EN["scenario.all"],
  ]);
});

test("a language change that fails keeps the current language", async () => {
  failOn(/zh-CN/);
  await expect(i18n.setLanguage("zh-CN")).rejects.toThrow("offline");
  await i18n.loadMessages();
  expect([i18n.currentLanguage(), i18n.t("scenario.all")]).toEqual(["en", EN["scenario.all"]]);
});

test("a part that is loading during a language change arrives in the new language", async () => {
  const release = hold(/en\/remainder/);
  const loading = i18n.loadMessages();
  await i18n.setLanguage("zh-CN");
  release();
  await loading;
  expect(i18n.t("scenario.all")).toBe(ZH["scenario.all"]);
});

test("the last language change wins, whichever file arrives first", async () => {
  const release = hold(/zh-CN/);
  const slow = i18n.setLanguage("zh-CN");
  await i18n.setLanguage("en");
  release();
  await slow;
  expect(i18n.currentLanguage()).toBe("en");
});
