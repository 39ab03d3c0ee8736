// "Try every moment" and "Try every value", by mouse and keyboard.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { acting, CRASHED_IN_WRITE, prepare, SERVING } from "./core";
import { crowdSweeps } from "./crowded-sweep";
import { test } from "./fixtures";
import { expectAccessible, sideways, SIZES } from "./harness";
import { download, opened } from "./reader";
import { anyOf, en, inOrder, startingWith, zh } from "./wording";

const EXISTS = en("why.outcome.exists", { path: "/a" });
const ABSENT = en("why.outcome.absent", { path: "/a" });

const ifCrashes = (server: string, outcome: RegExp): RegExp =>
  en.like("whatIf.moments.caption", { event: en("whatIf.event.crash", { server }), outcome });
const branchOfCrash = (target: string): RegExp =>
  en.like("timeline.branch.menu", { name: en.like("timeline.action.crash", { target }) });

const sweepDone = (page: Page): Promise<void> => page.locator("[data-sweep=done]").waitFor();
const sliderOf = (page: Page): Locator => page.getByRole("dialog").getByRole("slider");
const captionSays = (page: Page, hasText: RegExp): Promise<void> =>
  page.locator("dialog [data-outcome]", { hasText }).waitFor();

const stateOf = (page: Page) =>
  page.evaluate(() => {
    const { cursor, editCount, lanes } = window.zablab.lab;
    return { cursor, editCount, branchCount: lanes.length };
  });

async function openByKeyboard(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: en("whatIf.title") }).press("Enter");
  await page.getByRole("menuitem", { name }).press("Enter");
  await sweepDone(page);
}

test("a fault is dragged from the timeline through three bands, and one run is watched", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await prepare(page, ...CRASHED_IN_WRITE);
  const before = await stateOf(page);

  await page
    .locator("[data-fault-at]", { hasText: en.like("timeline.action.crash", { target: "S3" }) })
    .hover();
  await page.mouse.down();
  await page.mouse.move(200, 800);
  await sweepDone(page);
  expect(await page.locator("[data-tone]").count()).toBe(3);
  await page.mouse.move(100, 800);
  await captionSays(page, inOrder(ABSENT, "CONNECTIONLOSS"));
  await page.mouse.move(1300, 800);
  await page.mouse.up();
  await page.mouse.move(100, 800);
  await captionSays(page, inOrder(EXISTS, "OK"));
  await expectAccessible(page, { within: "dialog" });

  await page.keyboard.press("Escape");
  expect(await stateOf(page)).toEqual(before);

  await openByKeyboard(page, en("whatIf.moments"));
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  expect(await sliderOf(page).getAttribute("aria-valuenow")).toBe("2");
  await page.keyboard.press("Shift+ArrowRight");
  await captionSays(page, inOrder(EXISTS, "CONNECTIONLOSS"));
  await page.getByRole("button", { name: "S2", exact: true }).press("Enter");
  await captionSays(page, ifCrashes("S2", /.*OK/));

  await page.getByRole("button", { name: en("whatIf.watch") }).press("Enter");
  await page.getByRole("button", { name: branchOfCrash("S2") }).waitFor();
  await close();
});

test("after a write, the leader's crash is offered at every moment", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await prepare(page, ...SERVING, "c1: create /a", "advance 1s");
  const before = await stateOf(page);

  await openByKeyboard(page, en("whatIf.moments"));
  expect(await page.locator("[data-tone]").count()).toBe(3);
  await page.keyboard.press("End");
  await captionSays(page, ifCrashes("S3", inOrder("", EXISTS, "OK")));
  expect(await stateOf(page)).toEqual(before);

  await page.getByRole("button", { name: en("whatIf.watch") }).press("Enter");
  await page.getByRole("button", { name: branchOfCrash("S3") }).waitFor();
  await close();
});

test("15 bands of 400 steps fit a phone, in Chinese and in the dark theme", async ({ lab }) => {
  const reader = { size: SIZES.phone, language: "zh-CN", theme: "dark" } as const;
  const { page, close } = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(page);
  await prepare(page, ...CRASHED_IN_WRITE);
  await crowdSweeps(page);

  await page.locator("[data-fault-at]").last().click();
  await sweepDone(page);
  await page.locator("[data-tone]").nth(7).click();
  expect(await sliderOf(page).getAttribute("aria-valuenow")).toBe("151");
  await page.getByRole("button", { name: zh("whatIf.later") }).click();
  await captionSays(page, /<b>\/long.*fact 8/);

  expect(
    await page
      .getByRole("list", { name: zh("whatIf.outcomes") })
      .getByRole("button")
      .count(),
  ).toBe(15);
  expect(await sideways(page, ".ellipsis")).toEqual([]);
  await expectAccessible(page, { within: "dialog" });
  await close();
});

test("a lock holder's pause leads to a safe session timeout", async ({ lab }) => {
  const route = "#/scenario/two-lock-holders";
  const { page, close } = await lab.open({ calm: true, greeted: true, route });
  await page.getByText(en("story.lookCloser")).first().click();
  await page
    .getByRole("button", {
      name: startingWith(anyOf(en("stage.name.client", { name: "C1" }), "C1")),
    })
    .first()
    .click();
  await page.getByRole("button", { name: en("action.duration") }).click();
  await acting(page, () =>
    page
      .getByRole("button", { name: en("action.pause"), exact: true })
      .last()
      .click(),
  );
  await openByKeyboard(page, en("whatIf.values"));
  await sweepDone(page);
  expect(await page.locator("[data-conclusion]").innerText()).toMatch(
    en.like("why.sweep.from", { value: "12 s" }),
  );
  await page
    .getByText(
      en.like("why.sweep.premise", {
        subject: en("why.value.paused", { hosts: "C1" }),
        value: "8 s",
      }),
    )
    .waitFor();
  await close();
});

test("every syncLimit has a point and a row, and its run replaces the story", async ({ lab }) => {
  const { page, close } = await lab.open({
    calm: true,
    greeted: true,
    route: "#/scenario/split-brain?lab",
  });
  await page.locator("[data-fault-at]").waitFor();

  await openByKeyboard(page, en("whatIf.values"));
  await page
    .getByRole("combobox", { name: en("whatIf.values.subject") })
    .selectOption({ label: en("why.value.syncLimit") });
  await sweepDone(page);
  const points = page.locator("[data-point]");
  expect(await points.count()).toBe(await page.getByRole("rowheader").count());
  const shapeOf = (point: Locator) => point.locator("svg").getAttribute("data-fill");
  expect(await shapeOf(points.first())).not.toBe(await shapeOf(points.last()));
  await expectAccessible(page, { within: "dialog" });

  expect(await page.locator("[data-conclusion]").innerText()).toMatch(en.like("why.sweep.mixed"));

  await page
    .getByRole("dialog")
    .getByRole("button", { name: en("header.share") })
    .click();
  const table = (await download(page, en("share.csv"))).toString().trim().split("\r\n");
  expect(table.length).toBe((await points.count()) + 1);
  expect(table[0]).toContain(en("why.value.syncLimit"));
  const picture = await download(page, en("share.png"));
  expect(picture.readUInt32BE(16)).toBeGreaterThan(picture.readUInt32BE(20));
  await page.keyboard.press("Escape");

  const title = en("whatIf.values.name", { subject: en("why.value.syncLimit"), value: 2 });
  await points.first().click();
  await page.keyboard.press("ArrowRight");
  await captionSays(
    page,
    inOrder(title, en.like("whatIf.outage.caption"), en.like("whatIf.wait.caption")),
  );
  await page.getByRole("button", { name: en("whatIf.watch") }).click();
  await expect.poll(() => page.evaluate(() => window.zablab.lab.title)).toBe(title);
  await expect.poll(() => new URL(page.url()).hash).toBe("#/lab");
  await close();
});
