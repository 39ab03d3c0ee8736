// The lesson exercise with two movable quorums.
import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";

test("two quorums separate only if they are not majorities", async ({ lab }) => {
  const route = "#/lesson/majority/sizes";
  const { page, close } = await lab.open({ calm: true, size: SIZES.phone, route });
  const set = page.getByRole("slider", { name: "elected the next leader" });
  const says = (text: string): Promise<void> =>
    page.getByRole("status").filter({ hasText: text }).waitFor();

  await set.press("ArrowRight");
  await set.press("ArrowRight");
  expect(await set.getAttribute("aria-valuetext")).toBe("S2, S3, and S4");
  await says("S3 is in both sets");
  await page.getByRole("button", { name: "impossible with 3 of 4" }).tap();
  await says("Now try a quorum of 2");

  await page.getByRole("group", { name: "Quorum" }).getByRole("button", { name: "2" }).tap();
  await page.getByText("hypothetical: the real rule is 3 of 4").waitFor();
  const box = await set.boundingBox();
  if (!box) throw new Error("the set has no handle");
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
  await says("S4 is elected without 1:5");
  expect(await axeFindings(page)).toEqual([]);
  await close();
});
