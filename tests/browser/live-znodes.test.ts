// The tree browser and the console of the live page, against a real `zablab up`.
import { afterAll, beforeAll, expect } from "vitest";

import { type Ensemble, startEnsemble } from "./ensemble";
import { openPanel } from "./reader";
import { test } from "./fixtures";
import { expectAccessible, picture } from "./harness";
import { en } from "./wording";

let ensemble: Ensemble;
beforeAll(async () => {
  ensemble = await startEnsemble("--no-record");
});
afterAll(() => ensemble.stop());

test("the tree and the console share a session with the real servers", async ({ lab }) => {
  const { page } = await lab.open({ ...ensemble.live, calm: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const row = (path: string) => page.locator(`[role=treeitem][title="${path}"]`);
  const value = page.getByRole("textbox", { name: en("gateway.value"), exact: true });
  const valueIs = (text: string) => expect.poll(() => value.inputValue()).toBe(text);
  const prompt = page.getByRole("textbox", { name: en("gateway.console.command") });
  const enter = async (line: string): Promise<void> => {
    await prompt.fill(line);
    await prompt.press("Enter");
  };

  await openPanel(page, en("inspector.tab.znodes"));
  await row("/zookeeper").waitFor();
  await ensemble.cli("create", "/app", "pool=16");
  await row("/app").click();
  await valueIs("pool=16");

  // A conflicting write keeps the typed text, and is overwritten only on request.
  await value.fill("pool=32");
  await openPanel(page, en("inspector.tab.details"));
  await ensemble.cli("set", "/app", "pool=8");
  await openPanel(page, en("inspector.tab.znodes"));
  await page.getByText(en("gateway.edit.conflict")).waitFor();
  await valueIs("pool=32");
  await expectAccessible(page);
  await picture(page, "live-znodes");
  await button(en("gateway.edit.overwrite", { version: 1 })).click();
  await page.getByText(en("gateway.edit.saved", { version: 2 })).waitFor();
  await button(en("gateway.format.hex")).click();
  await valueIs("70 6f 6f 6c 3d 33 32");
  await value.fill("00 ff");
  await value.press("Control+Enter");
  await page.getByText(en("gateway.edit.saved", { version: 3 })).waitFor();
  expect(await ensemble.cli("get", "-b", "/app")).toBe("AP8=\n");

  // The ACL admits only the user bob, whose password is "secret".
  await button(en("data.form.new")).click();
  await page.getByLabel(en("data.form.path"), { exact: true }).fill("/app/<b>key");
  await page
    .getByRole("dialog")
    .getByRole("textbox", { name: en("gateway.value") })
    .fill("hidden");
  await page
    .getByLabel("ACL", { exact: true })
    .fill("digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa");
  await button(en("data.form.create")).click();
  await page.getByText(en("gateway.code.NOAUTH")).waitFor();
  await button(en("action.request")).click();
  await enter("addauth digest bob:secret");
  await valueIs("hidden");
  await prompt.fill("ls /app/");
  await prompt.press("Tab");
  await expect.poll(() => prompt.inputValue()).toBe("ls /app/<b>key");
  await enter("ls -w /app");
  await page.getByRole("log").getByText("[<b>key]").waitFor();

  await page.locator("[type=search]:not(header *)").fill("KEY");
  await page.getByText(en("data.matches", { count: 1 })).waitFor();
  await page.locator("[type=search]:not(header *)").fill("");
  await page.getByRole("tree").press("ArrowLeft");
  await button(en("gateway.delete.open")).press("Enter");
  await button(en("gateway.delete.all", { count: 2 })).press("Enter");
  await row("/app").waitFor({ state: "detached" });
  await page.getByRole("log").getByText("type:NodeChildrenChanged path:/app").waitFor();
  expect(await ensemble.cli("ls", "/")).toBe("[zookeeper]\n");
});

test("a write that waits for a quorum says so, and cannot be discarded", async ({ lab }) => {
  const { page } = await lab.open({ ...ensemble.live, calm: true });
  await ensemble.cli("create", "/waiting", "old");
  await openPanel(page, en("inspector.tab.znodes"));
  await page.locator('[role=treeitem][title="/waiting"]').click();
  const value = page.getByRole("textbox", { name: en("gateway.value"), exact: true });
  await expect.poll(() => value.inputValue()).toBe("old");
  await value.fill("new");

  const { leader, servers } = await ensemble.status();
  const followers = servers.flatMap(({ id }) => (id === leader ? [] : id)).join(",");
  await ensemble.perform(`pause ${followers}`);
  await value.press("Control+Enter");
  await page.getByText(en("gateway.waiting")).waitFor();
  await page.getByRole("button", { name: en("gateway.edit.discard") }).dispatchEvent("click");
  expect(await value.inputValue()).toBe("new");

  await ensemble.perform(`resume ${followers}`);
  await page.getByText(en("gateway.edit.saved", { version: 1 })).waitFor();
});
