// A student answers an assignment whose results are withheld, and the teacher marks an LMS export.
import type { Locator } from "playwright-core";
import { expect } from "vitest";

import { encodePlaylist, type Playlist } from "../../www/src/teach/playlist/playlist-format";
import { zipOf } from "../../www/tests/support/archives";
import released from "../released/3e6f5fc/progress.json";
import { test } from "./fixtures";
import { expectAccessible, picture, SIZES } from "./harness";
import { anyOf, en, inOrder } from "./wording";

const VERDICT = anyOf(
  en.like("drill.right"),
  en.like("lesson.correct"),
  en.like("exercise.right"),
  en.like("drill.answer"),
  en.like("exercise.wrong"),
  en.like("assignment.weight", { count: /\d/ }),
);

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
  const { page } = await lab.open({ hurried: true, calm: true, route: "#/learn/mark" });
  const click = (name: string) => page.getByRole("button", { name }).click();
  const DRAFT_KEY = "zablab.playlist.draft.a";
  await page.evaluate(({ name, code }) => localStorage.setItem(name, code), {
    name: DRAFT_KEY,
    code: encodePlaylist(DRAFT),
  });
  await page.goto(`${lab.url}#/learn/teach/edit/a`);
  await page
    .getByRole("button", { name: en("header.edit"), exact: true })
    .first()
    .click();
  await page.getByLabel(en("assignment.points")).fill("2.5");
  await page.getByLabel(en("assignment.withhold")).check();
  const key = await page.locator("[data-key]").innerText();
  await picture(page, "marking/editor");
  const link = `${lab.url}#/assignment/${await page.evaluate((name) => localStorage.getItem(name), DRAFT_KEY)}`;
  // From here on, this is another browser.
  await page.evaluate(() => localStorage.clear());

  await page.goto(link);
  await page.getByLabel(en("assignment.id")).fill("007");
  await page.getByLabel(en("assignment.name")).fill("Ada");
  await page.keyboard.press("Enter");
  async function expectNoVerdict(name: string): Promise<void> {
    await page
      .locator("[data-result]", {
        hasText: anyOf(en.like("assignment.given"), en.like("assignment.progress")),
      })
      .waitFor();
    await picture(page, `marking/${name}`);
    expect(await page.locator("main").innerText()).not.toMatch(VERDICT);
    expect(await page.locator("[role=slider], [data-feedback], [data-deciding]").count()).toBe(0);
  }
  await page.locator("[data-answer=dropped]").click();
  await page.locator("[data-answer=kept]").click();
  await expectNoVerdict("problem");
  await page.reload();
  await page.locator("[data-mode=question] [data-answer=kept][aria-pressed=true]").waitFor();
  await click(en("playlist.next"));
  for (let situation = 1; situation <= 4; situation += 1) {
    await page.getByText(en("assignment.situation", { at: situation, all: 5 })).waitFor();
    const choices = () =>
      page.locator("[data-choice] b").evaluateAll((all) => all.map((one) => one.innerHTML));
    const before = await choices();
    await page.locator("[data-choice=commit]").click();
    await page.locator("[data-choice=wait]").click();
    await expectNoVerdict("drill");
    expect(await choices()).toEqual(before);
    await page.keyboard.press("Enter");
  }
  await page.getByRole("button", { name: en("lesson.back"), exact: true }).click();
  await page.locator("[data-choice=wait][aria-pressed=true]").waitFor();
  await click(en("playlist.next"));
  await page.locator("[data-answer=takes-over]").click();
  await expectNoVerdict("lesson");
  await click(en("playlist.next"));
  await page.locator("form").getByRole("button", { name: "S1" }).click();
  await click(en("exercise.noLeader"));
  await page.getByText(en("assignment.given", { given: en("exercise.noLeader") })).waitFor();
  await expectNoVerdict("exercise");
  await click(en("playlist.next"));
  await page.getByLabel(en.like("assignment.text")).fill("<b>Both</b> have more than half.");
  await click(en("assignment.finish"));
  const code = await page.getByLabel(en("assignment.code")).inputValue();
  expect(await page.locator("[data-total]").count()).toBe(0);
  await picture(page, "marking/hand-in");

  await page.goto(`${lab.url}#/learn/mark`);
  await page.getByLabel(en("mark.codes")).fill(link);
  const zip = await zipOf({
    "Ada/code.txt": code,
    "Bob/007-code.txt": code,
    "Eve/": "",
  });
  const buffer = Buffer.from(await zip.arrayBuffer());
  await page
    .locator("main input[type=file]")
    .setInputFiles({ name: "class.zip", mimeType: "application/zip", buffer });
  await page.getByRole("row", { name: inOrder("Bob", en("rows.copied")) }).waitFor();
  await page.getByRole("row", { name: inOrder("Eve", en("rows.none")) }).waitFor();
  await page.getByLabel(en("assignment.key")).fill("guess");
  await click(en("assignment.key.enter"));
  await page.getByText(en("assignment.key.wrong")).waitFor();
  await page.getByLabel(en("assignment.key")).fill(key);
  await click(en("assignment.key.enter"));
  await page.getByRole("heading", { name: DRAFT.title }).waitFor();
  await page.getByText(en("mark.open", { count: 1 })).waitFor();
  await page.getByText(en("mark.written", { done: 0, all: 1 })).click();
  await page.getByLabel(en.like("mark.written.points", { student: /007.*/ })).fill("3");
  await page.keyboard.press("Enter");
  await page.getByText(en("mark.written", { done: 1, all: 1 })).waitFor();
  expect(await page.locator("input:focus").inputValue()).toBe("3");

  // A refused number does not stay in the field, where it would seem to count.
  await page.getByLabel(en.like("mark.written.points", { student: /007.*/ })).fill("99");
  await page.keyboard.press("Enter");
  await expect
    .poll(() => page.getByLabel(en.like("mark.written.points", { student: /007.*/ })).inputValue())
    .toBe("3");
  await expectAccessible(page);
  await picture(page, "marking/marks");
  await page.reload();
  await page.getByText(en("mark.written", { done: 1, all: 1 })).waitFor();
  const total = parseFloat(await page.getByText(/\/9\.5$/).innerText());

  const [saved] = await Promise.all([page.waitForEvent("download"), click(en("mark.file.save"))]);
  const second = await lab.open({ calm: true, route: "#/learn/mark" });
  await second.page.locator("main input[type=file]").setInputFiles(await saved.path());
  await second.page.getByText(`${total}/9.5`).waitFor();
  await second.close();

  await page.goto(link);
  await click(en("assignment.handIn"));
  await page.getByLabel(en("assignment.key")).fill(key);
  await click(en("assignment.key.enter"));
  await page
    .getByText(en("assignment.total", { points: Number((total - 3).toFixed(2)), of: 5.5 }))
    .waitFor();
  await click(`1 ${en("assignment.answered")}`);
  await page.locator("[data-mode=finished]").waitFor();
  await picture(page, "marking/released");
});

test("a ready homework is assigned, answered and marked at 1024 × 768", async ({ lab }) => {
  const { page } = await lab.open({
    hurried: true,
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
  await page.getByRole("button", { name: en.like("lecture.items", { place: /\d+\/\d+/ }) }).click();
  await expectInView(page.getByRole("menuitemradio").last(), "menu");

  await page.goto(`${lab.url}#/learn/teach`);
  await button(en("ready.assign")).first().click();
  await page
    .getByText(
      [
        en("playlist.count", { count: 8 }),
        en("assignment.length", { count: 29 }),
        en("assignment.weight", { count: 9 }),
      ].join(" · "),
    )
    .waitFor();
  await expectInView(button(en("share.html")), "assign");
  await button(en("share.text")).click();
  const link = await page.getByRole("link", { name: en("playlist.preview") }).getAttribute("href");
  await page.keyboard.press("Escape");
  await page
    .getByRole("link", { name: en("ready.homework.title", { title: en("path.zab") }) })
    .waitFor();

  await page.goto(link ?? "");
  await page.getByLabel(en("assignment.id")).fill("s1");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer=no]").waitFor();
  await page.locator("svg text", { hasText: "/mas" }).nth(2).waitFor();
  await picture(page, "homework/problem");
  await page.locator("[data-answer=no]").click();
  await button("7").click();
  await expectInView(page.locator("[data-choice]").last(), "choices");
  await page.locator("[data-choice]").first().click();
  await page.getByText(en("assignment.progress", { done: 1, all: 5 })).waitFor();
  await expectInView(button(en("playlist.next")), "drill");
  await button(en("playlist.next")).click();
  const written = page.getByLabel(en.like("assignment.text"));
  await written.fill("The COMMIT is lost.".padEnd(1999, "."));
  await page.getByText(en("assignment.left", { count: 1 })).waitFor();
  await page.keyboard.insertText("abc");
  await page
    .getByRole("alert")
    .getByText(en.like("paste.overflow", { length: 2002 }))
    .waitFor();
  await page.keyboard.type("de");
  await page
    .getByRole("alert")
    .getByText(en.like("paste.overflow", { length: 2001 }))
    .waitFor();
  expect((await written.inputValue()).slice(-2)).toBe(".d");
  await button(en("assignment.finish")).click();
  await page.getByText("Can the leader's side commit?").waitFor();
  await picture(page, "homework/summary");
  const code = await page.getByLabel(en("assignment.code")).inputValue();

  await page.goto(`${lab.url}#/learn/mark`);
  await page
    .getByLabel(en("mark.codes"))
    .fill(`Student id,Name,Submission\ns1,Ana,${code}\ns2,Cara,${code}\ns3,Dev,`);
  await page.getByText(en.like("mark.check.names", { names: /s1.*s2 Cara/ })).waitFor();
  await page.getByText(en("mark.written", { done: 0, all: 1 })).click();
  await page.getByText("Describe a run in which").waitFor();
  await page.getByText("A full answer names").waitFor();
  await page.getByRole("rowheader", { name: "s3" }).scrollIntoViewIfNeeded();
  await expectInView(page.getByRole("cell", { name: en("mark.pending"), exact: true }), "marks");

  await button(en("mark.edit.student", { student: "s2 Cara" })).click();
  await page.getByLabel(en("mark.edit.owner")).selectOption({ label: "s3 Dev" });
  await page.getByLabel(en("mark.edit.total")).fill("4.5");
  await expectAccessible(page, { within: "dialog" });
  await picture(page, "homework/change");
  await page.keyboard.press("Enter");
  await page.getByText(en.like("mark.movedTo", { student: "s3 Dev" })).waitFor();
  await page.reload();
  await page
    .getByRole("row", { name: inOrder(/^s2 Cara 4.5\/9/, en.family("mark.overridden")) })
    .waitFor();
  await page
    .getByRole("row", { name: inOrder(/^s3 Dev [\d.]+\/9/, en.like("mark.movedHere")) })
    .waitFor();
});

test("a released answer code is read at its released route", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    route: "#/learn/answers",
  });
  await page.getByLabel(en("mark.codes")).fill(`${released.code}\n${released.code.slice(0, -3)}`);
  await page
    .getByText(en("mark.mistake", { count: 1, of: 1, choice: "“new”, the write is committed" }))
    .waitFor();
  await page
    .getByRole("row", { name: inOrder(en("rows.line", { line: 2 }), en("rows.damaged")) })
    .waitFor();
  const [name, , ...scores] = await page.locator("[data-progress] tbody tr > *").allInnerTexts();
  expect([name, ...scores]).toEqual(["李明", "4/8", "2/4", "1/2", "1/2", "–"]);
  await expectAccessible(page);
});
