// The front door: a first visit, and its toy by mouse, keyboard and touch.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { runUntil } from "./clock";
import { test } from "./fixtures";
import { SIZES } from "./harness";
import { clipped } from "./longer";

const says = (page: Page, text: RegExp): Promise<void> =>
  page.getByRole("status").filter({ hasText: text }).waitFor();

test("a first visit plays a write, and a later one opens the lab", async ({ lab }) => {
  const { page } = await lab.open();
  await says(page, /asks the others to store pink/);
  const isDone = () => page.getByText("All three servers have pink.").isVisible();
  expect(await runUntil(page, isDone, 7_000)).toBe(true);
  await page.getByRole("button", { name: "Protocol" }).click();
  expect(await page.locator("[data-item=s3]").textContent()).toMatch(/1:3.*LEADING/);

  await page.getByRole("banner").getByRole("link", { name: "Free play" }).click();
  await page.getByRole("slider").waitFor();
  await page.goto(`${lab.url}?lang=en`);
  await page.getByRole("slider").waitFor();
});

test("a click crashes and restarts, and the keyboard cuts off a server", async ({ lab }) => {
  const { page } = await lab.open({ calm: true });
  await says(page, /All three servers have pink/);
  await page.locator("button[data-host=s3]").click();
  await says(page, /Server 3 is down, but the other two have pink/);
  await page.getByRole("button", { name: "Write lime" }).click();
  await says(page, /the other two have lime/);
  await page.getByRole("button", { name: /^Server 3.*restart/ }).press("Enter");
  await says(page, /Server 3 has caught up. All three servers have lime/);
  await page.getByRole("button", { name: "Cut off server 1" }).press("Enter");
  await says(page, /Server 1 is cut off/);
  await page.getByRole("button", { name: "Reconnect" }).press("Enter");
  await says(page, /Server 1 has caught up/);
});

test("a finger cuts the network", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, size: SIZES.phone });
  await says(page, /All three servers have pink/);
  await page.getByText("Tap a server to crash it").waitFor();
  expect(await clipped(page)).toEqual([]);
  const follower = await page.locator("button[data-host=s1]").boundingBox();
  const y = (follower?.y ?? 0) + (follower?.height ?? 0) + 15;
  const session = await page.context().newCDPSession(page);
  for (const [type, x] of [
    ["touchStart", 30],
    ["touchMove", 150],
    ["touchMove", 360],
  ] as const)
    await session.send("Input.dispatchTouchEvent", { type, touchPoints: [{ x, y }] });
  await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await says(page, /Server 3 is cut off/);
});
