// Every route in both themes, both languages and three widths, and with longer texts: axe finds nothing, and nothing is cut off.
// That takes minutes, and is done with `WHOLE=1`. Without it each route has one reader, and each kind of reader some route.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { axeFindings, LANGUAGES, launch, picture, sideways, SIZES, THEMES } from "./harness";
import type { Lab, Size } from "./harness";
import { clipped, speakLonger } from "./longer";
import { opened } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const WHOLE = Boolean(process.env["WHOLE"]);
const MAY_SCROLL = ".faults, .lanes, .tabs, .inspector .region";

type Width = keyof typeof SIZES;
const WIDTHS = Object.keys(SIZES) as Width[];
const FRAMES = { desktop: { width: 800, height: 450 }, tablet: { width: 560, height: 520 }, phone: { width: 320, height: 300 } };

/** To the first commit, or to what breaks before it. */
const goOn = async (page: Page): Promise<void> => {
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (!lab.marks.some(({ mark }) => mark === "committed" || mark === "broken")) await lab.stepForward();
  });
};
const click = (...all: string[]) => async (page: Page): Promise<void> => {
  await goOn(page);
  for (const one of all) await page.locator(one).click();
};
const byLink = async (page: Page): Promise<void> => {
  await goOn(page);
  await page.evaluate(async () => { window.location.hash = (await window.zablab.lab.exportAs("zlab"))?.text ?? ""; });
  await page.locator(".lane.left").waitFor({ state: "attached" });
};

/** `shows`: what is there when it is complete. */
const ROUTES: { name: string; route: string; go?: (page: Page) => Promise<void>; shows: string; sizes?: Record<Width, Size> }[] = [
  { name: "lab", route: "#/lab", go: goOn, shows: ".time" },
  { name: "link", route: "#/bug/M02", go: byLink, shows: ".board [role=alert]" },
  { name: "embed", route: "?embed#/bug/M02", go: goOn, shows: "[role=alert]", sizes: FRAMES },
  { name: "two-runs", route: "#/bug/M02", go: click("[data-twin]"), shows: ".difference" },
  { name: "diagram", route: "#/lab", go: click(".lane.diagram"), shows: ".strip" },
  { name: "lesson", route: "#/lesson/el-1", shows: ".lesson [data-on]" },
  { name: "embed-lesson", route: "?embed&lesson=el-1&step=3", shows: "[data-answer]", sizes: FRAMES },
  { name: "bugs", route: "#/lab", go: click(".top .new", "[data-door=bugs]"), shows: "[data-bug]" },
  { name: "pieces", route: "#/pieces", shows: ".entry" },
  { name: "practice", route: "#/lesson/zb-3/practice/1", shows: "[data-answer]" },
  { name: "answers", route: "#/learn/answers", shows: "textarea" },
  { name: "course", route: "#/learn", shows: ".map" },
];

const CASES = ROUTES.flatMap((route, index) => WIDTHS.flatMap((width) => [...LANGUAGES, "longer" as const].flatMap((language) => {
  const isTurn = language === "longer" ? width === "phone" && index % 3 === 2 : width === WIDTHS[index % 3] && language === LANGUAGES[index % 2];
  const themes = THEMES.filter((_, at) => WHOLE || at === Math.floor(index / 2) % 2);
  return WHOLE || isTurn ? [{ ...route, width, language, themes }] : [];
})));

test.each(CASES)("$name on a $width in $language", async ({ name, route, go, shows, sizes = SIZES, width, language, themes }) => {
  const speaks = language === "longer" ? { prepare: speakLonger } : { language };
  const { page, close } = await lab.open({ route, size: sizes[width], calm: true, greeted: true, ...speaks });
  await go?.(page);
  await page.locator(shows).first().waitFor();
  const wrong = [...await sideways(page, MAY_SCROLL), ...await clipped(page)];
  if (language === "longer") {
    expect(await page.locator("body").innerText()).toContain("ëñ");
    await picture(page, `route-${name}-${width}-longer`);
  } else {
    for (const theme of themes) {
      await page.emulateMedia({ colorScheme: theme });
      wrong.push(...(await axeFindings(page)).map((one) => `${theme}: ${one}`));
      await picture(page, `route-${name}-${width}-${language}-${theme}`);
    }
  }
  expect(wrong.join("\n")).toBe("");
  await close();
});
