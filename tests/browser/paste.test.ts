// Pasted text: the notes about its characters, and the size limit of every field.
import type { Locator } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible, picture } from "./harness";
import { opened } from "./reader";
import { en } from "./wording";

/** Pastes `text`, repeated. Returns false if the page has taken over or refused the paste. */
const paste = (field: Locator, text: string, times = 1): Promise<boolean> =>
  field.evaluate(
    (element, { text, times }) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text.repeat(times));
      const options = {
        clipboardData,
        bubbles: true,
        cancelable: true,
        composed: true,
      };
      return element.dispatchEvent(new ClipboardEvent("paste", options));
    },
    { text, times },
  );

test("the console and the editor name odd characters and refuse huge text", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.getByRole("button", { name: en("action.request"), exact: true }).click();
  const prompt = page.locator("input[name=command]");
  await paste(prompt, "```\ncreate –e /a “x y” # note\nget /a\u200b\n```");
  await page.getByRole("log").getByText("Node does not exist").waitFor();
  await page.getByText("U+2013").waitFor();
  await page.getByText("U+200B").waitFor();
  await picture(page, "paste-console");

  await page.getByRole("button", { name: en("header.edit"), exact: true }).click();
  const zooCfg = page.getByLabel(en("zooCfg.title"));
  await zooCfg.fill("TickTime＝500\nmaxSessionTimeout=60000000");
  await page.getByText(en.like("issue.zoo-cfg-limit")).waitFor();
  await page.getByText("U+FF1D").waitFor();
  expect(await paste(zooCfg, "#", 300_000)).toBe(false);
  expect(await paste(page.getByLabel(`S1 ${en("setup.zxid")}`), "1", 20_000)).toBe(false);

  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  await paste(script, "crash 1\n", 100_000);
  await page
    .getByRole("alert")
    .getByText(en.like("paste.tooLong", { length: 800_000 }))
    .waitFor();
  expect(await script.textContent()).not.toContain("crash");
  await picture(page, "paste-refused");
  await expectAccessible(page);
});

test("the console and the editor pass a log on, even above their limit", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  const line = "10:00:00,000 WARN Failed to resolve address:";
  await opened(page);
  await page.getByRole("button", { name: en("action.request"), exact: true }).click();
  await paste(page.locator("input[name=command]"), `${line} zk1`);
  await page
    .getByRole("button", { name: en("finding.unresolved-name.host.title", { address: "zk1" }) })
    .first()
    .waitFor();
  await page.goBack();

  await page.getByRole("button", { name: en("header.edit"), exact: true }).click();
  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  await paste(script, `# ${line} kept\n`);
  expect(await script.textContent()).toContain("kept");
  await paste(script, `${line} zk2\n`, 6000);
  await page
    .getByText(en("finding.repeated", { number: 6000 }))
    .first()
    .waitFor();
});
