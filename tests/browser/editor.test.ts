// The scenario editor: an exam example, a pasted zoo.cfg with sites, and a script with errors.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible, picture, sideways, SIZES, waitFor } from "./harness";
import { button, opened } from "./reader";
import { en, zh } from "./wording";

/** Runs the edited script until it is quiet, and evaluates a predicate there. */
async function runAndCheck(page: Page, predicate: string): Promise<boolean> {
  await page.getByRole("dialog").waitFor({ state: "detached" });
  return page.evaluate(async (predicate) => {
    const { lab } = window.zablab;
    await lab.player.runUntilQuiet();
    return lab.queries.check(predicate, lab.cursor);
  }, predicate);
}

test("the table and the script are one document, and errors offer their fix", async ({ lab }) => {
  const { page, requests } = await lab.open({
    calm: true,
    greeted: true,
  });
  await opened(page);
  expect(requests.filter((url) => /Editor|ScriptTab/.test(url))).toEqual([]);

  await button(page, en("header.edit")).click();
  await button(page, en("setup.add")).dblclick();
  for (const [index, zxid] of ["1:9", "9", "0x100000009", "1:8", "1:x"].entries()) {
    await page.getByLabel(`S${index + 1} ${en("setup.zxid")}`).fill(zxid);
  }
  await button(page, en("editor.run")).click();
  await page.getByRole("alert").getByText(en("issue.expected-zxid")).waitFor();
  await page.getByLabel(`S5 ${en("setup.zxid")}`).fill("1:8");
  await page.getByLabel(`S1 ${en("setup.up")}`).click();
  await page.getByLabel(`S2 ${en("setup.up")}`).click();
  await page.getByText(en("stage.status.voters", { up: 3, voters: 5, quorum: 3 })).waitFor();
  await expectAccessible(page);

  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  await script.getByText("given log 1..3: 1:1..1:9").waitFor();
  await script.press("Control+End");
  await page.keyboard.insertText("# My comment\nwait 8s\ncrush 4");
  await script.getByText(en.like("issue.short-wait")).waitFor();
  await button(page, en("fix.replace")).last().click();
  await script.getByText(en.like("issue.unknown-word")).waitFor({ state: "detached" });
  await picture(page, "editor-script");
  await expectAccessible(page);
  for (const key of ["Control+End", "ArrowUp", "ArrowUp"]) await script.press(key);
  await script.press("Alt+Enter");
  await script.getByText(en.like("issue.short-wait")).waitFor({ state: "detached" });
  await button(page, en("editor.run")).click();
  expect(await runAndCheck(page, "count(Established server=3) == 1 and not up(4)")).toBe(true);

  await button(page, en("header.edit")).click();
  await button(page, en("setup.skip")).click();
  await page.getByRole("tab", { name: en("editor.script") }).click();
  await script.getByText("# My comment").waitFor();
  await script.getByText("# crash 4").waitFor();
});

test("the form takes diverged logs and the state of acceptors", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await button(page, en("header.edit")).click();
  for (const [index, zxid] of ["0x600000002", "<5,3>", "6:2"].entries()) {
    await page.getByLabel(`S${index + 1} ${en("setup.zxid")}`).fill(zxid);
  }
  await page.keyboard.press("Enter");
  await button(page, en("setup.diverge", { zxid: "5:3", later: "S1 and S3" })).click();
  await page.getByText(en.like("setup.shared")).waitFor({ state: "detached" });
  expect(await page.getByLabel(`S1 ${en("setup.log")}`).inputValue()).toBe("5:1..5:2, 6:1..6:2");

  await button(page, en("editor.templates")).click();
  await page.getByRole("menuitem", { name: en("template.accepted") }).click();
  await page.getByLabel(`A1 ${en("setup.acceptor.accepted")}`).fill("3");
  await page.getByLabel(`A1 ${en("setup.acceptor.value")}`).fill("red");
  await page.keyboard.press("Enter");
  await page.getByRole("status").getByText(en.like("issue.rule.two-values")).waitFor();
  await expectAccessible(page);
});

test("the form adds no client, and asks what a number means", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await button(page, en("header.edit")).click();
  const zxid = page.getByLabel(`S1 ${en("setup.zxid")}`);
  await zxid.fill("500000003");
  await button(page, en("editor.run")).click();
  await button(page, "1:500000003").waitFor();
  expect(await page.getByLabel(`S1 ${en("setup.log")}`).inputValue()).toBe("");
  await expectAccessible(page);
  await button(page, "5:3").click();
  await expect.poll(() => zxid.inputValue()).toBe("5:3");

  const size = page.getByLabel(en("setup.dataSize"));
  await size.fill("17262");
  await size.press("Enter");
  await button(page, "17262B").click();
  await expect.poll(() => size.inputValue()).toBe("17262B");

  expect(await page.getByRole("combobox", { name: en("setup.clients") }).inputValue()).toBe("0");
  await page.getByRole("combobox", { name: en("setup.clients") }).selectOption("1");
  await button(page, en("setup.noClients")).click();
  await page.getByText(en.like("setup.sessions")).waitFor({ state: "detached" });

  await button(page, en("editor.templates")).click();
  await page.getByRole("menuitem", { name: en("template.accepted") }).click();
  await page.getByLabel(`A1 ${en("setup.acceptor.accepted")}`).fill("[2, 7]");
  await page.keyboard.press("Enter");
  await button(page, en("setup.reading.withValue", { number: 2, value: 7 })).click();
  await expect
    .poll(() => page.getByLabel(`A1 ${en("setup.acceptor.value")}`).inputValue())
    .toBe("7");
  await page.getByRole("switch", { name: en("setup.allRoles") }).click();
  await expect
    .poll(() => page.getByLabel(`A2 ${en("setup.acceptor.promised")}`).inputValue())
    .toBe("3·A2");
});

test("replacing highlighted text does not violate the content security policy", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await button(page, en("header.edit")).click();
  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  const lines = () => script.locator(".cm-line").allTextContents();
  const devTools = await page.context().newCDPSession(page);

  await script.press("Control+a");
  await page.keyboard.type("start all");
  await expect.poll(lines).toEqual(["start all"]);

  await script.press("Control+a");
  await page.keyboard.insertText("# One\nstart 1");
  await expect.poll(lines).toEqual(["# One", "start 1"]);

  // An input method, as for Chinese.
  await script.press("Control+a");
  for (const text of ["x", "xuan"]) {
    const end = text.length;
    await devTools.send("Input.imeSetComposition", {
      text,
      selectionStart: end,
      selectionEnd: end,
    });
  }
  await page.keyboard.insertText("选");
  await expect.poll(lines).toEqual(["选"]);
  await devTools.detach();
});

test("highlighting follows a change above the visible lines", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await button(page, en("header.edit")).click();
  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  await script.press("Control+a");
  await page.keyboard.insertText(`given servers 3\n${"start 1\n".repeat(300)}heal`);
  const lastKeyword = script.locator(".cm-line").last().locator(".keyword");
  await expect.poll(() => lastKeyword.allTextContents()).toEqual(["heal"]);

  // The page changes the text without scrolling, as it does when it applies a fix.
  await script.evaluate((content) => {
    const { view } = Reflect.get(content, "cmTile");
    view.dispatch({ changes: { from: 0, to: "given servers 3\n".length } });
  });
  await page.keyboard.type(" ");
  expect(await lastKeyword.allTextContents()).toEqual(["heal"]);
});

test("a zoo.cfg and sites set up an established ensemble on a phone, in Chinese", async ({
  lab,
}) => {
  const reader = {
    calm: true,
    greeted: true,
    language: "zh-CN",
    size: SIZES.phone,
  } as const;
  const { page } = await lab.open(reader);
  await opened(page);
  await button(page, zh("header.edit")).click();
  await page
    .getByLabel(zh("zooCfg.title"))
    .fill("tickTime=500\ndataDir=/d\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2:observer");
  await page.getByLabel(zh("setup.established")).first().click();
  await page.getByText(zh("zooCfg.ignored", { keys: "dataDir" })).waitFor();
  await page.getByLabel(`S1 ${zh("setup.site")}`).selectOption("dc1");
  await page.getByLabel(`S2 ${zh("setup.site")}`).selectOption("dc2");
  await page.getByRole("textbox", { name: "dc1 – dc2" }).fill("30");
  expect(await sideways(page, "textarea")).toEqual([]);
  await button(page, zh("editor.run")).click();
  await waitFor(page, () => window.zablab.lab.source?.includes("given latency dc1 dc2 30ms"));
  expect(await runAndCheck(page, "leads(2) and role(3) == OBSERVING")).toBe(true);
});
