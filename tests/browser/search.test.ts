// The search loads on demand, and its results lead to the answer.
import { expect } from "vitest";

import { test } from "./fixtures";

test("the index loads when the search opens, and a result opens at its screen", async ({ lab }) => {
  const { page } = await lab.open({ calm: true });
  const searchFiles = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .map(({ name }) => name)
        .filter((name) => /\/(search-index|docs)-/.test(name)),
    );
  await page.getByText("All three servers have pink.").waitFor();
  expect(await searchFiles()).toEqual([]);
  await page.evaluate(() => (window.location.hash = "#/learn/search"));
  const field = page.getByRole("main").getByRole("searchbox");
  await expect.poll(searchFiles).toContainEqual(expect.stringContaining("search-index"));

  await field.fill("How do followers notice that the leader crashed?");
  await page.getByRole("link", { name: "The leader crashes › S3 crashes" }).click();
  await page.getByText("S1 and S2 notice that their connections").first().waitFor();
});
