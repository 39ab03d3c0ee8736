// Starts a real `zablab watch` that serves the built page, and finds the parts of that page.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

import type { Locator, Page } from "playwright-core";

import { type Args, format } from "../../www/src/i18n/format";
import type { Key } from "../../www/src/i18n/keys";
import { readMessages } from "../../www/tools/messages";
import { BINARY, card } from "./ensemble";
import { DIST } from "./harness";

const MESSAGES = readMessages("en");

export type Watcher = {
  /** The options with which `Lab.open` opens the live page. */
  live: { url: string; route: string };
  stop: () => Promise<void>;
};

export const say = (key: Key, args: Args = {}): string => format(MESSAGES[key], args, "en");

/** `options` are further arguments of `zablab watch`. */
export async function startWatcher(servers: string, ...options: string[]): Promise<Watcher> {
  const watch = spawn(BINARY, ["watch", servers, "--http=0", "--page", DIST, ...options], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(watch, "exit");
  const stop = async (): Promise<void> => {
    watch.kill("SIGTERM");
    await exited;
  };

  for await (const line of createInterface({ input: watch.stdout })) {
    const [, url, route] = /^open (\S+\/)(#\S+)/.exec(line) ?? [];
    if (url !== undefined && route !== undefined) return { live: { url, route }, stop };
  }
  throw new Error("zablab watch printed no address");
}

/** A server on the stage, while it is in this state. */
export const serverIn = (page: Page, id: number, state: Key): Locator =>
  card(page, id).and(page.getByRole("button", { name: say(state) }));

/** The transcript's line about the successor of `previous`. */
export function successorLine(page: Page, previous: number): Locator {
  const args = { server: "@", epoch: "@", seconds: "@", previous: `S${previous}` };
  const text = say("watch.line.successor", { ...args, previousEpoch: "@" });
  const parts = text.split("@").map((part) => page.getByRole("listitem").filter({ hasText: part }));
  return parts.reduce((all, one) => all.and(one), page.getByRole("log").getByRole("listitem"));
}

export const znodeRow = (page: Page, path: string): Locator =>
  page.locator(`[role=treeitem][title="${path}"]`);

export async function openTab(page: Page, tab: "events" | "details" | "znodes"): Promise<void> {
  const inspect = page.getByRole("button", { name: say("header.inspect") });
  if ((await inspect.getAttribute("aria-expanded")) === "false") await inspect.click();
  await page.getByRole("tab", { name: say(`inspector.tab.${tab}`) }).click();
}
