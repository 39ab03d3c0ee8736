// The live page under `zablab watch`, which knows the servers only by their client ports.
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";

import { card, type Ensemble, startEnsemble } from "./ensemble";
import { test } from "./fixtures";
import { axeFindings, picture } from "./harness";
import { openTab, say, serverIn, startWatcher, successorLine, znodeRow } from "./watcher";

let ensemble: Ensemble;
beforeAll(async () => {
  ensemble = await startEnsemble("--no-record", "--set", "4lw.commands.whitelist=srvr");
});
afterAll(() => ensemble.stop());

test("a delete removes no more than its dialog said", async ({ lab }) => {
  const watcher = await startWatcher(await ensemble.connectString(), "--allow-writes");
  onTestFinished(watcher.stop);
  await ensemble.cli("create", "/old");
  await ensemble.cli("create", "/old/a");
  const { page, close } = await lab.open({ ...watcher.live, calm: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });

  await openTab(page, "znodes");
  await znodeRow(page, "/old").click();
  await button(say("gateway.delete.open")).click();
  const confirm = button(say("gateway.delete.all", { count: 2 }));
  await confirm.waitFor();
  await ensemble.cli("create", "/old/a/late");
  await confirm.click();
  await page.getByText(say("gateway.code.NOTEMPTY")).waitFor();
  expect(await ensemble.cli("getAllChildrenNumber", "/old")).toBe("2\n");

  await button(say("gateway.delete.all", { count: 3 })).click();
  await znodeRow(page, "/old").waitFor({ state: "detached" });
  await close();
});

test("the page follows a failover, offers no change, and simulates the ensemble", async ({
  lab,
}) => {
  const watcher = await startWatcher(await ensemble.connectString());
  onTestFinished(watcher.stop);
  const { page, close } = await lab.open({ ...watcher.live, calm: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const first = (await ensemble.status()).leader ?? 0;

  await serverIn(page, first, "watch.state.leader").click();
  // The shortcuts load after the stage.
  const noticesAfterCrashKey = async (): Promise<number> => {
    await page.keyboard.press("x");
    return page.getByText(say("actions.notice.watched")).count();
  };
  await expect.poll(noticesAfterCrashKey).toBeGreaterThan(0);
  expect(await button(say("action.real.crash")).count()).toBe(0);
  expect(await button(say("actions.faults")).count()).toBe(0);

  await ensemble.perform("kill leader");
  await serverIn(page, first, "watch.state.refused").waitFor();
  await successorLine(page, first).waitFor();
  await page.reload();
  await successorLine(page, first).waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "watch");

  await openTab(page, "znodes");
  await znodeRow(page, "/zookeeper").waitFor();
  await ensemble.cli("create", "/app", "pool=16");
  await znodeRow(page, "/app").click();
  const value = page.getByRole("textbox", { name: say("gateway.value"), exact: true });
  await expect.poll(() => value.inputValue()).toBe("pool=16");
  expect(await value.isEditable()).toBe(false);
  expect(await button(say("data.form.new")).count()).toBe(0);
  expect(await button(say("gateway.delete.open")).count()).toBe(0);

  const second = (await ensemble.status()).leader ?? 0;
  await button(say("watch.simulate")).click();
  await page.waitForURL(/#\/lab/);
  await expect.poll(() => card(page, second).getAttribute("aria-label")).toContain("LEADING");
  await close();
});
