// Pasted text: the notes about its characters, and the size limit of every field.
import type { Locator } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, picture } from "./harness";
import { opened } from "./reader";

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
  await page.getByRole("button", { name: "Console", exact: true }).click();
  const prompt = page.locator("input[name=command]");
  await paste(prompt, "```\ncreate –e /a “x y” # note\nget /a\u200b\n```");
  await page.getByRole("log").getByText("Node does not exist").waitFor();
  await page.getByText("U+2013").waitFor();
  await page.getByText("U+200B").waitFor();
  await picture(page, "paste-console");

  await page.getByRole("button", { name: "Edit", exact: true }).click();
  const zooCfg = page.getByLabel("Paste a zoo.cfg");
  await zooCfg.fill("TickTime＝500\nmaxSessionTimeout=60000000");
  await page.getByText("exceeds the simulator's limit").waitFor();
  await page.getByText("U+FF1D").waitFor();
  expect(await paste(zooCfg, "#", 300_000)).toBe(false);
  expect(await paste(page.getByLabel("S1 Last zxid"), "1", 20_000)).toBe(false);

  await page.getByRole("tab", { name: "Script" }).click();
  const script = page.getByRole("textbox", { name: "Script" });
  await paste(script, "crash 1\n", 100_000);
  await page.getByRole("alert").getByText("800,000 characters").waitFor();
  expect(await script.textContent()).not.toContain("crash");
  await picture(page, "paste-refused");
  expect(await axeFindings(page)).toEqual([]);
});

test("the console and the editor pass a log on, even above their limit", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  const line = "10:00:00,000 WARN Failed to resolve address:";
  await opened(page);
  await page.getByRole("button", { name: "Console", exact: true }).click();
  await paste(page.locator("input[name=command]"), `${line} zk1`);
  await page.getByRole("button", { name: "The name zk1 did not resolve." }).first().waitFor();
  await page.goBack();

  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await page.getByRole("tab", { name: "Script" }).click();
  const script = page.getByRole("textbox", { name: "Script" });
  await paste(script, `# ${line} kept\n`);
  expect(await script.textContent()).toContain("kept");
  await paste(script, `${line} zk2\n`, 6000);
  await page.getByText("Logged 6,000 times").first().waitFor();
});
