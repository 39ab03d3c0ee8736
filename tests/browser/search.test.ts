// The search loads on demand, and its results lead to the answer.
import { expect } from "vitest";

import { test } from "./fixtures";
import { en } from "./wording";

test("the index loads when the search opens, and a result opens at its screen", async ({ lab }) => {
  const { page } = await lab.open({ hurried: true, calm: true });
  const searchFiles = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .map(({ name }) => name)
        .filter((name) => /\/(search-index|docs)-/.test(name)),
    );
  await page.getByText(en("door.agree", { color: en("door.color.pink") })).waitFor();
  expect(await searchFiles()).toEqual([]);
  await page.evaluate(() => (window.location.hash = "#/learn/search"));
  const field = page.getByRole("main").getByRole("searchbox");
  await expect.poll(searchFiles).toContainEqual(expect.stringContaining("search-index"));

  await field.fill("How do followers notice that the leader crashed?");
  await page.getByRole("link", { name: "The leader crashes › S3 crashes" }).click();
  await page.getByText("S1 and S2 notice that their connections").first().waitFor();
});

test("a result shows the text that it quotes, although its lesson hides that at first", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/search" });
  const queries = [
    "What is the difference between Zab and Paxos?",
    "can a follower return stale data",
  ];
  const letters = (text: string): string => text.replace(/\P{L}/gu, "");
  for (const query of queries) {
    await page.goto(`${lab.url}#/learn/search?q=${encodeURIComponent(query)}`);
    const result = page.getByRole("main").getByRole("listitem").first();
    const quote = letters(await result.getByRole("paragraph").innerText());
    await result.getByRole("link").click();
    const lesson = page.locator("[data-part]");
    await expect.poll(async () => letters(await lesson.innerText())).toContain(quote);
  }
});
