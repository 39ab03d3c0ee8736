// The lesson exercise with two movable quorums.
import { expect } from "vitest";

import { boxOf } from "./boxes";
import { test } from "./fixtures";
import { expectAccessible, SIZES } from "./harness";
import { en } from "./wording";

/** Anything closer seems to touch. */
const CLEARANCE_MIN_PX = 2;

test("two quorums separate only if they are not majorities", async ({ lab }) => {
  const route = "#/lesson/majority/sizes";
  const size = { ...SIZES.phone, height: 664 };
  const { page, close } = await lab.open({ calm: true, size, route });
  const set = page.getByRole("slider", { name: en("quorum.try.zab.second") });
  const says = (text: string | RegExp): Promise<void> =>
    page.getByRole("status").filter({ hasText: text }).waitFor();

  await set.press("ArrowRight");
  await set.press("ArrowRight");
  expect(await set.getAttribute("aria-valuetext")).toBe("S2, S3, and S4");
  await says(en.like("quorum.try.zab.kept", { server: "S3" }));
  await page
    .getByRole("button", { name: en("quorum.try.impossible", { size: 3, total: 4 }) })
    .tap();
  await says(en.like("quorum.try.right", { smaller: 2 }));

  // The verdict's first line keeps its distance from the handle above it.
  const verdictTop = await page.locator(".exercise [role=status]").evaluate((verdict) => {
    const text = document.createRange();
    text.selectNodeContents(verdict);
    return text.getBoundingClientRect().top;
  });
  const handle = await boxOf(set);
  expect(verdictTop - (handle.y + handle.height)).toBeGreaterThanOrEqual(CLEARANCE_MIN_PX);

  await page
    .getByRole("group", { name: en("quorum.try.size") })
    .getByRole("button", { name: "2" })
    .tap();
  await page.getByText(en("quorum.try.hypothetical", { required: 3, total: 4 })).waitFor();
  const box = await boxOf(set);
  const touch = await page.context().newCDPSession(page);
  for (const [type, dx] of [
    ["touchStart", 0],
    ["touchMove", 40],
    ["touchMove", 95],
  ] as const) {
    const touchPoints = [{ x: box.x + 20 + dx, y: box.y + 20 }];
    await touch.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
  await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await says(en.like("quorum.try.zab.lost", { server: "S4", value: "1:5" }));
  await expectAccessible(page);
  await close();
});
