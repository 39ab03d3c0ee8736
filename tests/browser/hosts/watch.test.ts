// `zablab watch` on three hosts with the default whitelist. It prints how soon the page shows each
// event, which depends on the machine and is therefore not asserted.
import { execFile } from "node:child_process";
import { promisify } from "node:util";

import type { Locator } from "playwright-core";
import { beforeAll, expect, onTestFinished } from "vitest";

import type { Watched } from "../../../www/src/real/live/watch/watched-types";
import { BINARY } from "../ensemble";
import { test } from "../fixtures";
import { openTab, say, serverIn, startWatcher, successorLine, znodeRow } from "../watcher";
import { addressOf, createNetwork, Host, IDS, type Program } from "./hosts";

const ALL = IDS.map(addressOf).join();
const ENSEMBLES: [string, Program[]][] = [
  ["Zablab", ["zablab", "zablab", "zablab"]],
  ["ZooKeeper", ["zookeeper", "zookeeper", "zookeeper"]],
  ["both", ["zookeeper", "zablab", "zookeeper"]],
];

const zablab = async (...args: string[]): Promise<string> =>
  (await promisify(execFile)(BINARY, args)).stdout;
const cli = (...words: string[]): Promise<string> =>
  zablab("cli", "--server", ALL, "--wait-for-connection", ...words);

/** Every znode with its data and stat, except the configuration, which each server writes itself. */
async function readTree(): Promise<string[]> {
  const paths = (await cli("ls", "-R", "/")).trim().split("\n");
  const shared = paths.filter((path) => path !== "/zookeeper/config");
  return Promise.all(shared.map(async (path) => path + (await cli("get", "-s", path))));
}

async function leaderOnceAllServe(): Promise<number> {
  let status: Pick<Watched, "quorum" | "servers"> | undefined;
  const serving = async (): Promise<number | undefined> => {
    status = JSON.parse(await zablab("status", "--json", ALL)) as Watched;
    return status.quorum.serving;
  };
  await expect.poll(serving, { timeout: 120_000, interval: 500 }).toBe(IDS.length);
  expect(status?.servers.map(({ id }) => id)).toEqual(IDS);
  return status?.servers.find(({ state }) => state === "leader")?.id ?? 0;
}

beforeAll(createNetwork);

test.for(ENSEMBLES)("the page follows three hosts of %s", async ([name, programs], { lab }) => {
  const hosts = await Promise.all(programs.map((program, at) => Host.create(at + 1, program)));
  onTestFinished(async () => void (await Promise.all(hosts.map((host) => host.remove()))));
  const host = (id: number): Host => hosts[id - 1] as Host;
  for (const one of hosts) one.start();
  const first = await leaderOnceAllServe();
  await cli("create", "/app", "pool=16");
  const before = await readTree();

  const watcher = await startWatcher(ALL);
  onTestFinished(watcher.stop);
  const { page, close } = await lab.open({ ...watcher.live, calm: true });
  await serverIn(page, first, "watch.state.leader").waitFor();
  let began = 0;
  async function report(event: string, shown: Locator): Promise<void> {
    // Playwright's own wait retries ever more slowly.
    await expect.poll(() => shown.count(), { interval: 20 }).toBeGreaterThan(0);
    console.log(`${name}: ${event} after ${((performance.now() - began) / 1000).toFixed(1)} s`);
  }

  began = performance.now();
  await host(first).kill();
  await report("the killed leader", serverIn(page, first, "watch.state.refused"));
  await report("its successor", successorLine(page, first));
  host(first).start();
  const second = await leaderOnceAllServe();
  const follower = IDS.find((id) => id !== second) ?? 0;
  await serverIn(page, follower, "watch.state.follower").waitFor();

  began = performance.now();
  host(follower).signal("SIGSTOP");
  await report("a paused server", serverIn(page, follower, "watch.state.silent"));
  host(follower).signal("SIGCONT");
  await serverIn(page, follower, "watch.state.follower").waitFor();

  began = performance.now();
  await host(follower).setCable("down");
  await report("an unreachable server", serverIn(page, follower, "watch.state.unreachable"));
  await host(follower).setCable("up");
  await leaderOnceAllServe();

  await openTab(page, "znodes");
  await znodeRow(page, "/app").click();
  await page.getByRole("button", { name: say("console.title") }).click();
  const prompt = page.getByRole("textbox", { name: say("gateway.console.command") });
  await prompt.fill("deleteall /app");
  await prompt.press("Enter");
  await page.getByText(say("gateway.hint.writesRefused")).waitFor();
  expect(await readTree()).toEqual(before);

  began = performance.now();
  await cli("create", "/written");
  await report("a client's write", znodeRow(page, "/written"));
  await close();
});
