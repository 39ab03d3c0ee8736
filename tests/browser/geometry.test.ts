// Measures the pictures of stories and lessons on the real page (../README.md#pictures).
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { sweepOf, thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { LANGUAGES, picture, type Size, THEMES } from "./harness";
import { faultsOf } from "./picture-faults";
import { readPicture } from "./picture-reader";
import { allTours, picturesOf, type Tour } from "./picture-tours";

const SIZES = {
  phone: { width: 390, height: 664 },
  laptop: { width: 1366, height: 768 },
  projector: { width: 1920, height: 1080 },
} satisfies Record<string, Size>;

/** The pictures of which CI measures a third, at each size. */
const SAMPLE: Record<string, RegExp | undefined> = {
  phone:
    /^lesson\/(locks\/(herd|queue)|catching-up\/trunc|write-path\/zab|guarantees\/publish)$|discarded\/point$|split-brain\/two-leaders|data-centers\/failover|proposals\/retried/,
  laptop: /^scenario\/(sync-snap|two-lock-holders|newest-zxid-wins)\//,
};

const { GEOMETRY, GEOMETRY_SIZES, GEOMETRY_LANGUAGE, GEOMETRY_THEME } = process.env;
const language = LANGUAGES.find((one) => one === GEOMETRY_LANGUAGE) ?? "en";
const theme = THEMES.find((one) => one === GEOMETRY_THEME) ?? "light";
const sizeNames = GEOMETRY_SIZES?.split(",") ?? Object.keys(SIZES);
const READER = { calm: true, greeted: true, route: "#/learn/scenarios" };
const LISTED_MAX = 8;
const LATE_PART_MS = 1_000;
const HOUR_MS = 3_600_000;

/** A size is a name in `SIZES`, or has the form `360x640`. */
function sizeOf(name: string): Size {
  const named = Object.entries(SIZES).find(([key]) => key === name)?.[1];
  const [width, height] = name.split("x").map(Number);
  if (named) return named;
  if (width && height) return { width, height };
  throw new Error(
    `invalid size "${name}": expected ${Object.keys(SIZES).join(", ")} or WIDTHxHEIGHT`,
  );
}

/** Returns the pattern of the pictures to measure at a size, if there are any. */
function patternFor(sizeName: string): RegExp | undefined {
  if (GEOMETRY) return new RegExp(GEOMETRY === "all" ? "" : GEOMETRY);
  return sweepOf({ short: SAMPLE[sizeName], whole: /./ });
}

/** A story is played with its button, so it keeps the screens between those that match. */
function toursMatching(pattern: RegExp): Tour[] {
  return allTours().flatMap(({ name, stops }) => {
    const matches = (stop: string): boolean => pattern.test(`${name}/${stop}`);
    if (!stops.some(matches)) return [];
    const between = stops.slice(stops.findIndex(matches), stops.findLastIndex(matches) + 1);
    return { name, stops: name.startsWith("lesson/") ? stops.filter(matches) : between };
  });
}

function abridged(faults: readonly string[]): string {
  const more = faults.length > LISTED_MAX ? [`and ${faults.length - LISTED_MAX} more`] : [];
  return [...faults.slice(0, LISTED_MAX), ...more].join(", ");
}

async function faultsOn(page: Page): Promise<string[] | null> {
  const reading = await readPicture(page);
  return reading && faultsOf(reading);
}

/**
 * A part that is loaded on demand can appear after the page has come to rest, and resize the stage.
 * So a picture with a fault is read again.
 */
async function readAtRest(page: Page): ReturnType<typeof readPicture> {
  const reading = await readPicture(page);
  if (!reading || faultsOf(reading).length === 0) return reading;
  await page.waitForTimeout(LATE_PART_MS);
  return readPicture(page);
}

for (const sizeName of sizeNames) {
  const size = sizeOf(sizeName);
  const pattern = patternFor(sizeName);
  if (!pattern) continue;

  test(`the pictures have no fault: ${sizeName}`, { timeout: HOUR_MS }, async ({ lab }) => {
    const { page, close } = await lab.open({ ...READER, language, theme, size });
    const tours = toursMatching(pattern);
    const lines: string[] = [];
    let count = 0;
    for (const tour of GEOMETRY ? tours : thinned(tours, 3)) {
      for await (const name of picturesOf(page, tour)) {
        const reading = await readAtRest(page);
        if (!reading) continue;
        const faults = faultsOf(reading);
        count += 1;
        await picture(page, `${sizeName}.${language}.${theme}.${name.replaceAll("/", ".")}`);
        if (faults.length === 0) continue;

        lines.push(`${sizeName} ${name} (${reading.view}): ${abridged(faults)}`);
        if (GEOMETRY) process.stdout.write(`${lines.at(-1)}\n`);
      }
    }
    await close();

    const summary = `${sizeName}: ${lines.length} of ${count} pictures have a fault`;
    if (GEOMETRY) process.stdout.write(`${summary}\n`);
    expect(count).toBeGreaterThan(0);
    expect(lines.length, GEOMETRY ? summary : lines.join("\n")).toBe(0);
  });
}

test("planted faults are found", async ({ lab }) => {
  const { page, close } = await lab.open({ ...READER, size: SIZES.laptop });
  await picturesOf(page, {
    name: "scenario/uncommitted-write-discarded",
    stops: ["reported"],
  }).next();
  expect(await faultsOn(page)).toEqual([]);

  await page.locator(".logs-view").evaluate((view) => {
    const { left, top } = view.getBoundingClientRect();
    const plant = (text: string, x: number, style: string): void => {
      const element = view.appendChild(document.createElement("div"));
      element.textContent = text;
      element.style.cssText = `position: fixed; left: ${left + x}px; top: ${top + 60}px; ${style}`;
    };
    plant("first", 10, "");
    plant("second", 20, "");
    plant("tiny", 100, "font-size: 11px");
    plant("cropped", 140, "width: 30px; overflow: hidden");
    plant("hidden", 180, "");
    plant("", 180, "width: 60px; height: 30px; background: black");

    view.querySelector('[data-topic="named 1:5"]')?.setAttribute("transform", "translate(0 2000)");
    view.querySelector('[data-server="3"]')?.remove();
    for (const text of view.querySelectorAll("text, p")) {
      if (/1:5|S3/.test(text.textContent)) text.remove();
    }
  });
  expect((await faultsOn(page))?.sort()).toEqual([
    'clipped "cropped"',
    'covered "hidden"',
    'missing "1:5"',
    'missing "S3"',
    'out of view "named 1:5"',
    'overlap "first" and "second"',
    'small "tiny" (11.0 px)',
  ]);
  await close();
});
