// A student answers an assignment whose results are withheld, and the teacher marks an LMS export.
import type { Locator } from "playwright-core";
import { expect } from "vitest";

import { encodePlaylist, type Playlist } from "../../www/src/teach/playlist/playlist-format";
import { zipOf } from "../../www/tests/support/archives";
import released from "../released/3e6f5fc/progress.json";
import { test } from "./fixtures";
import { axeFindings, picture, SIZES } from "./harness";

const EXERCISE =
  'zablab script 2\ngiven servers 3\ngiven question "Who?"\ngiven answer leader\ngiven hide-future off\nstart all\n';
const DRAFT: Playlist = {
  use: "assignment",
  title: "</script><img src=x onerror=alert(1)>",
  items: [
    { is: "problem", id: "uncommitted", seed: 1 },
    { is: "problem", id: "acks", seed: 1 },
    { is: "lesson", id: "leader-election", from: "latecomer" },
    { is: "run", title: "=1+1", source: EXERCISE },
    { is: "question", title: "Why do quorums overlap?", points: 4 },
  ],
};

test("withheld results appear only with the key, and a copied code is reported", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/mark" });
  const click = (name: string) => page.getByRole("button", { name }).click();
  const DRAFT_KEY = "zablab.playlist.draft.a";
  await page.evaluate(({ name, code }) => localStorage.setItem(name, code), {
    name: DRAFT_KEY,
    code: encodePlaylist(DRAFT),
  });
  await page.goto(`${lab.url}#/learn/teach/edit/a`);
  await page.getByRole("button", { name: "Edit", exact: true }).first().click();
  await page.getByLabel("Points in an assignment").fill("2.5");
  await page.getByLabel("Withhold").check();
  const key = await page.locator("[data-key]").innerText();
  await picture(page, "marking/editor");
  const link = `${lab.url}#/assignment/${await page.evaluate((name) => localStorage.getItem(name), DRAFT_KEY)}`;
  // From here on, this is another browser.
  await page.evaluate(() => localStorage.clear());

  await page.goto(link);
  await page.getByLabel("Student id").fill("007");
  await page.getByLabel("Name").fill("Ada");
  await page.keyboard.press("Enter");
  async function expectNoVerdict(name: string): Promise<void> {
    await page
      .locator("[data-result]", {
        hasText: /Answer recorded|questions answered/,
      })
      .waitFor();
    await picture(page, `marking/${name}`);
    expect(await page.locator("main").innerText()).not.toMatch(/Correct|answer is|\d point/);
    expect(await page.locator("[role=slider], [data-feedback], [data-deciding]").count()).toBe(0);
  }
  await page.locator("[data-answer=dropped]").click();
  await page.locator("[data-answer=kept]").click();
  await expectNoVerdict("problem");
  await page.reload();
  await page.locator("[data-mode=question] [data-answer=kept][aria-pressed=true]").waitFor();
  await click("Next item");
  for (let situation = 1; situation <= 4; situation += 1) {
    await page.getByText(`Situation ${situation} of 5`).waitFor();
    const choices = () =>
      page.locator("[data-choice] b").evaluateAll((all) => all.map((one) => one.innerHTML));
    const before = await choices();
    await page.locator("[data-choice=commit]").click();
    await page.locator("[data-choice=wait]").click();
    await expectNoVerdict("drill");
    expect(await choices()).toEqual(before);
    await page.keyboard.press("Enter");
  }
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await page.locator("[data-choice=wait][aria-pressed=true]").waitFor();
  await click("Next item");
  await page.locator("[data-answer=takes-over]").click();
  await expectNoVerdict("lesson");
  await click("Next item");
  await page.locator("form").getByRole("button", { name: "S1" }).click();
  await click("No leader");
  await page.getByText("Answer recorded: No leader").waitFor();
  await expectNoVerdict("exercise");
  await click("Next item");
  await page.getByLabel("Your written answer").fill("<b>Both</b> have more than half.");
  await click("Finish");
  const code = await page.getByLabel("Your hand-in code").inputValue();
  expect(await page.locator("[data-total]").count()).toBe(0);
  await picture(page, "marking/hand-in");

  await page.goto(`${lab.url}#/learn/mark`);
  await page.getByLabel("Student codes").fill(link);
  const zip = await zipOf({
    "Ada/code.txt": code,
    "Bob/007-code.txt": code,
    "Eve/": "",
  });
  const buffer = Buffer.from(await zip.arrayBuffer());
  await page
    .locator("main input[type=file]")
    .setInputFiles({ name: "class.zip", mimeType: "application/zip", buffer });
  await page.getByRole("row", { name: /Bob.*Another row's code/ }).waitFor();
  await page.getByRole("row", { name: /Eve.*No code/ }).waitFor();
  await page.getByLabel("Results key").fill("guess");
  await click("Show results");
  await page.getByText("This is not the results key").waitFor();
  await page.getByLabel("Results key").fill(key);
  await click("Show results");
  await page.getByRole("heading", { name: DRAFT.title }).waitFor();
  await page.getByText("1 question unanswered").waitFor();
  await page.getByText("0 of 1 marked").click();
  await page.getByLabel("Points for 007").fill("3");
  await page.keyboard.press("Enter");
  await page.getByText("1 of 1 marked").waitFor();
  expect(await page.locator("input:focus").inputValue()).toBe("3");

  // A refused number does not stay in the field, where it would seem to count.
  await page.getByLabel("Points for 007").fill("99");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.getByLabel("Points for 007").inputValue()).toBe("3");
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "marking/marks");
  await page.reload();
  await page.getByText("1 of 1 marked").waitFor();
  const total = parseFloat(await page.getByText(/\/9\.5$/).innerText());

  const [saved] = await Promise.all([page.waitForEvent("download"), click("Save the marking")]);
  const second = await lab.open({ calm: true, route: "#/learn/mark" });
  await second.page.locator("main input[type=file]").setInputFiles(await saved.path());
  await second.page.getByText(`${total}/9.5`).waitFor();
  await second.close();

  await page.goto(link);
  await click("Hand in");
  await page.getByLabel("Results key").fill(key);
  await click("Show results");
  await page.getByText(`Total: ${Number((total - 3).toFixed(2))} of 5.5`).waitFor();
  await click("1 done");
  await page.locator("[data-mode=finished]").waitFor();
  await picture(page, "marking/released");
});

// In CI, single-file-class.test.ts assigns and marks a ready homework.
test("a ready homework is assigned, answered and marked at 1024 × 768", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    size: SIZES.tablet,
    route: "#/lecture/ready/zab",
  });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  async function expectInView(target: Locator, name: string): Promise<void> {
    const isInView = await target.evaluate((element) => {
      const { right, bottom } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(right - 6, bottom - 6));
    });
    await picture(page, `homework/${name}`);
    expect.soft(isInView, name).toBe(true);
  }
  await page.getByRole("button", { name: /^Item \d/ }).click();
  await expectInView(page.getByRole("menuitemradio").last(), "menu");

  await page.goto(`${lab.url}#/learn/teach`);
  await button("Assign the homework").first().click();
  await page.getByText("8 items · about 29 minutes · 9 points").waitFor();
  await expectInView(button("Save as an HTML file"), "assign");
  await button("Back up as text").click();
  const link = await page.getByRole("link", { name: "Preview" }).getAttribute("href");
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Homework: How Zab works" }).waitFor();

  await page.goto(link ?? "");
  await page.getByLabel("Student id").fill("s1");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer=no]").waitFor();
  await page.locator("svg text", { hasText: "/mas" }).nth(2).waitFor();
  await picture(page, "homework/problem");
  await page.locator("[data-answer=no]").click();
  await button("7").click();
  await expectInView(page.locator("[data-choice]").last(), "choices");
  await page.locator("[data-choice]").first().click();
  await page.getByText("1 of 5 questions answered").waitFor();
  await expectInView(button("Next item"), "drill");
  await button("Next item").click();
  const written = page.getByLabel("Your written answer");
  await written.fill("The COMMIT is lost.".padEnd(1999, "."));
  await page.getByText("1 character left").waitFor();
  await page.keyboard.insertText("abc");
  await page.getByRole("alert").getByText("would have 2,002 characters").waitFor();
  await page.keyboard.type("de");
  await page.getByRole("alert").getByText("would have 2,001 characters").waitFor();
  expect((await written.inputValue()).slice(-2)).toBe(".d");
  await button("Finish").click();
  await page.getByText("Can the leader's side commit?").waitFor();
  await picture(page, "homework/summary");
  const code = await page.getByLabel("Your hand-in code").inputValue();

  await page.goto(`${lab.url}#/learn/mark`);
  await page
    .getByLabel("Student codes")
    .fill(`Student id,Name,Submission\ns1,Ana,${code}\ns2,Cara,${code}\ns3,Dev,`);
  await page.getByText(/Check by hand: s1.*s2 Cara/).waitFor();
  await page.getByText("0 of 1 marked").click();
  await page.getByText("Describe a run in which").waitFor();
  await page.getByText("A full answer names").waitFor();
  await page.getByRole("rowheader", { name: "s3" }).scrollIntoViewIfNeeded();
  await expectInView(page.getByRole("cell", { name: "To be marked", exact: true }), "marks");

  await button("Change the mark of s2 Cara").click();
  await page.getByLabel("Counts for").selectOption({ label: "s3 Dev" });
  await page.getByLabel("Total (leave empty").fill("4.5");
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
  await picture(page, "homework/change");
  await page.keyboard.press("Enter");
  await page.getByText("was reassigned to s3 Dev").waitFor();
  await page.reload();
  await page.getByRole("row", { name: /^s2 Cara 4.5\/9.*set by hand/ }).waitFor();
  await page.getByRole("row", { name: /^s3 Dev [\d.]+\/9.*assigned to this student/ }).waitFor();
});

test("a released answer code is read at its released route", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    route: "#/learn/answers",
  });
  await page.getByLabel("Student codes").fill(`${released.code}\n${released.code.slice(0, -3)}`);
  await page.getByText("1 of 1 chose: “new”, the write is committed").waitFor();
  await page.getByRole("row", { name: /line 2.*Damaged code/ }).waitFor();
  const [name, , ...scores] = await page.locator("[data-progress] tbody tr > *").allInnerTexts();
  expect([name, ...scores]).toEqual(["李明", "4/8", "2/4", "1/2", "1/2", "–"]);
  expect(await axeFindings(page)).toEqual([]);
});
