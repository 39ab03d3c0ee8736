// The conversion at startup of what earlier releases have stored in the browser.
import { afterEach, beforeEach, expect, test } from "vitest";

import browser from "../../../tests/released/3e6f5fc/browser.json";
import progress from "../../../tests/released/3e6f5fc/progress.json";
import { convertOldStorage } from "../../src/app/convert-old-storage";
import { LESSONS } from "../../src/course/lesson/catalogue";
import { KEYS } from "../../src/course/lesson/progress-keys";
import { readText, writeStored, writeText } from "../../src/engine/model/storage/browser-storage";
import { formerIds } from "../../src/ui/old-ids";
import { listFiles, readText as readFile } from "../../tools/manual/markdown";
import { fillStorage, openTab, switchTo, type Tab } from "../support/tabs";

const PREVIOUS_RUN = "zablab.previousRun";
const ROUTE = "zablab.route";
const ROWS = "zablab.codes.files";

let tab: Tab;
beforeEach(() => void (tab = openTab()));
afterEach(() => {
  // Other test files must not see the conversions that only the memory has.
  openTab();
  for (const key of Object.values(KEYS)) writeText("browser", key, null);
  writeText("tab", PREVIOUS_RUN, null);
});

function storeOldValues(): void {
  Object.assign(tab.localStorage, browser.localStorage, progress.storage);
  Object.assign(tab.sessionStorage, browser.sessionStorage);
  writeStored("tab", ROUTE, "election");
}

function expectConverted(): void {
  expect(readText("browser", KEYS.finished)).toBe("ensemble leader-election finding-bugs");
  expect(readText("browser", KEYS.position)).toBe("write-path q2");
  expect(readText("browser", KEYS.results)).toBe(
    progress.storage["zablab.results"]
      .replaceAll("el-1", "leader-election")
      .replaceAll("bg-1", "finding-bugs"),
  );
  expect(readText("browser", KEYS.stage)).toBe("election");
  expect(readText("tab", PREVIOUS_RUN)).toBe(browser.sessionStorage["zablab.left"]);
}

function expectNoChange(): void {
  const before = JSON.stringify(tab);
  convertOldStorage();
  expect(JSON.stringify(tab)).toBe(before);
}

test("old values are converted, and a second start changes nothing", () => {
  storeOldValues();
  convertOldStorage();

  expectConverted();
  expect(Object.keys(tab.sessionStorage).sort()).toEqual([PREVIOUS_RUN, "zablab.run"]);
  expect(tab.localStorage).toMatchObject(browser.localStorage);
  expectNoChange();
});

test("full storage keeps the old values, and the page reads the converted ones", () => {
  storeOldValues();
  fillStorage();
  fillStorage(tab.sessionStorage);

  expectNoChange();
  expectConverted();

  // Another tab has made room, and stores its progress.
  tab.localStorage[KEYS.position] = "locks end";
  expect(readText("browser", KEYS.position)).toBe("locks end");
});

test("what an earlier release writes later is converted at the next start", () => {
  storeOldValues();
  convertOldStorage();
  tab.localStorage[KEYS.finished] += " zb-3";
  convertOldStorage();

  expect(readText("browser", KEYS.finished)).toBe(
    "ensemble leader-election finding-bugs write-path",
  );
});

test("an old value does not replace a current one", () => {
  Object.assign(tab.sessionStorage, browser.sessionStorage, { [PREVIOUS_RUN]: "#/lab/z1.new" });
  writeStored("tab", ROUTE, "hour");
  writeText("browser", KEYS.stage, "review");
  expectNoChange();
});

test("every former id of a lesson is converted, but not an answer that looks like one", () => {
  for (const lesson of LESSONS) {
    for (const former of formerIds(lesson)) {
      writeText("browser", KEYS.results, `${former}:q:q1:0:1:${former}`);
      convertOldStorage();
      expect(readText("browser", KEYS.results), "add the id to RENAMED_LESSONS").toBe(
        `${lesson}:q:q1:0:1:${former}`,
      );
    }
  }
});

test.each(listFiles("tests/released").filter((path) => path.endsWith("/marking.json")))(
  "the teacher's storage in %s needs no conversion",
  (file) => {
    const { storage, rows = "[]" } = JSON.parse(readFile(file)) as {
      storage: object;
      rows?: string;
    };
    Object.assign(tab.localStorage, storage);
    writeStored("tab", ROWS, JSON.parse(rows));
    expectNoChange();
  },
);

test("empty, damaged and blocked storage is left alone", () => {
  expectNoChange();

  for (const value of [null, 5, [null], [{ line: 1 }]]) {
    writeStored("tab", ROUTE, value);
    writeStored("tab", ROWS, value);
    expectNoChange();
  }

  switchTo({} as Tab);
  expect(convertOldStorage).not.toThrow();
});
