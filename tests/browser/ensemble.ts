// Starts a real `zablab up` that serves the built page.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import type { Page } from "playwright-core";

import type { RecordedLab } from "../../www/src/real/live/recording/recorded-lab";
import type { Status } from "../../www/src/real/live/status-types";
import { DIST } from "./harness";

declare global {
  interface Window {
    zablabLive: { lab: RecordedLab };
  }
}

/** `cargo xtask test` sets the variable. */
export const BINARY =
  process.env["ZABLAB"] ?? fileURLToPath(new URL("../../target/ci/zablab", import.meta.url));
/** The client port of server 1. Without it, `zablab up` chooses free ports. */
const FIXED_PORT = process.env["ZABLAB_PORT"];

export type Ensemble = {
  /** The address of the page, with a slash at its end. */
  url: string;
  token: string;
  /** The process id of `zablab up`. */
  pid: number;
  /** The options with which `Lab.open` opens the live page. */
  live: { url: string; route: string };
  status: () => Promise<Status>;
  /** Performs an action such as `kill leader`, as another terminal would. */
  perform: (action: string) => Promise<void>;
  /** Runs one command of `zablab cli` in a session of its own, and returns its output. */
  cli: (...words: string[]) => Promise<string>;
  /** The connect string of all servers. */
  connectString: () => Promise<string>;
  stop: () => Promise<void>;
};

/** Resolves when all servers serve. `options` are further arguments of `zablab up`. */
export async function startEnsemble(...options: string[]): Promise<Ensemble> {
  const directory = await mkdtemp(join(tmpdir(), "zablab-browser-"));
  const ports = FIXED_PORT
    ? ["--client-port", FIXED_PORT, "--http", String(Number(FIXED_PORT) + 10)]
    : ["--temporary"];
  const up = spawn(BINARY, ["up", "--page", DIST, ...ports, ...options], {
    cwd: directory,
    stdio: ["ignore", "pipe", "inherit"],
  });
  await once(up, "spawn");
  const exited = once(up, "exit");
  const stop = async (): Promise<void> => {
    up.kill("SIGTERM");
    await exited;
    await rm(directory, { recursive: true, force: true });
  };

  const output: string[] = [];
  for await (const line of createInterface({ input: up.stdout })) {
    output.push(line);
    if (line.startsWith("ready ")) break;
  }
  up.stdout.resume();
  const [, url, token] = /^live (\S+\/)#\/live\/(\S+)$/m.exec(output.join("\n")) ?? [];
  if (url === undefined || token === undefined) {
    await stop();
    throw new Error(`zablab up printed no live address:\n${output.join("\n")}`);
  }

  const call = async (path: string, init: RequestInit = {}): Promise<unknown> => {
    const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
    const response = await fetch(`${url}live/${path}`, { ...init, headers });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };
  const status = (): Promise<Status> => call("status") as Promise<Status>;
  const connectString = async (): Promise<string> =>
    (await status()).servers.map(({ address }) => address).join();
  return {
    url,
    token,
    pid: up.pid as number,
    live: { url, route: `#/live/${token}` },
    status,
    connectString,
    perform: async (action) => {
      await call("action", { method: "POST", body: JSON.stringify({ action }) });
    },
    cli: async (...words) => {
      const command = ["cli", "--server", await connectString(), ...words];
      return (await promisify(execFile)(BINARY, command)).stdout;
    },
    stop,
  };
}

/** The button that covers a server's card. Its accessible name states what the card shows. */
export const card = (page: Page, id: number) => page.locator(`button[data-host=s${id}]:visible`);
