// Drives WebKit through Debian's WebKitWebDriver. Playwright can drive only its own build of WebKit.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import type { Readable } from "node:stream";

import { expect } from "vitest";

import { PATIENCE_MS, type Size } from "./harness";
import { reportPageError } from "./page-errors";

const DRIVER = process.env["WEBKIT_DRIVER"] ?? "/usr/bin/WebKitWebDriver";
/** The key under which WebDriver returns an element. */
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
const POLLING = { timeout: PATIENCE_MS, interval: 100 };
/** Longer than the driver's own limit for a script, whose error says more. */
const COMMAND_DEADLINE_MS = 40_000;
const COMMAND_LENGTH_MAX = 200;
/**
 * By default, an X server resets when its last client has left, and drops any client that is just
 * connecting. The driver would wait forever for a browser that has exited for that reason.
 */
const DISPLAY_OPTIONS = ["-noreset", "-screen", "0", "1600x1200x24"];

/** A browser window. Its methods wait for their elements. */
export class Session {
  readonly #url: string;

  constructor(url: string) {
    this.#url = url;
  }

  /** WebDriver cannot run a script before the page's own, so errors count from the `load` event. */
  async goto(url: string): Promise<void> {
    await this.#reportErrors();
    await send("POST", `${this.#url}/url`, { url });
    await this.evaluate(collectErrors);
  }

  /** Runs a function in the page. It cannot use the variables around it. */
  evaluate<Args extends unknown[], Result>(
    script: (...args: Args) => Result,
    ...args: Args
  ): Promise<Awaited<Result>> {
    const body = { script: `return (${String(script)})(...arguments);`, args };
    return send("POST", `${this.#url}/execute/sync`, body);
  }

  has(selector: string): Promise<boolean> {
    return this.evaluate((selector) => document.querySelector(selector) !== null, selector);
  }

  async waitFor(selector: string): Promise<void> {
    await expect.poll(() => this.has(selector), { ...POLLING, message: selector }).toBe(true);
  }

  async waitForText(text: string): Promise<void> {
    await expect.poll(() => this.evaluate(() => document.body.innerText), POLLING).toContain(text);
  }

  /** Clicks with the mouse. Tries again while the element is missing, replaced or covered. */
  async click(selector: string): Promise<void> {
    const attempt = async (): Promise<unknown> => {
      const query = { using: "css selector", value: selector };
      const found = await send<Record<string, string>>("POST", `${this.#url}/element`, query);
      return send("POST", `${this.#url}/element/${found[ELEMENT]}/click`, {});
    };
    await expect.poll(attempt, { ...POLLING, message: selector }).toBeNull();
  }

  /** Gives the page this size, besides the window's own controls. */
  async resize({ width, height }: Size): Promise<void> {
    const controls = await this.evaluate(() => window.outerHeight - window.innerHeight);
    await send("POST", `${this.#url}/window/rect`, { width, height: height + controls });
  }

  /** Returns a PNG file. */
  async screenshot(): Promise<Buffer> {
    return Buffer.from(await send<string>("GET", `${this.#url}/screenshot`), "base64");
  }

  async close(): Promise<void> {
    try {
      await this.#reportErrors();
    } finally {
      await send("DELETE", this.#url);
    }
  }

  async #reportErrors(): Promise<void> {
    const errors = await this.evaluate(() => window.collectedErrors?.splice(0) ?? []);
    for (const error of errors) reportPageError(error);
  }
}

declare global {
  interface Window {
    collectedErrors?: string[];
  }
}

/** Runs in the page. This driver has no events for errors or console messages. */
function collectErrors(): void {
  if (window.collectedErrors) return;
  const errors: string[] = [];
  window.collectedErrors = errors;
  addEventListener("error", ({ message }) => errors.push(`uncaught: ${message}`));
  addEventListener("unhandledrejection", ({ reason }) => errors.push(`uncaught: ${reason}`));
  addEventListener("securitypolicyviolation", ({ effectiveDirective }) =>
    errors.push(`Content Security Policy violation: ${effectiveDirective}`),
  );
  console.error = (...parts: unknown[]) => errors.push(`console error: ${parts.join(" ")}`);
  console.warn = (...parts: unknown[]) => errors.push(`console warning: ${parts.join(" ")}`);
}

/** Sends a command. The driver has no limit for most, so this rejects if one takes too long. */
async function send<Value>(method: string, url: string, parameters?: object): Promise<Value> {
  const body = parameters ? JSON.stringify(parameters) : null;
  const command = `${method} ${url} ${body?.slice(0, COMMAND_LENGTH_MAX) ?? ""}`.trim();
  const signal = AbortSignal.timeout(COMMAND_DEADLINE_MS);
  try {
    const response = await fetch(url, { method, body, signal });
    const { value } = (await response.json()) as { value: Value };
    if (!response.ok) throw new Error(`${command} failed: ${JSON.stringify(value)}`);
    return value;
  } catch (error) {
    if (!signal.aborted) throw error;
    const seconds = COMMAND_DEADLINE_MS / 1000;
    throw new Error(`WebKitWebDriver did not answer within ${seconds} s: ${command}`, {
      cause: error,
    });
  }
}

export type WebKit = {
  /** Opens a window with empty storage. Only one can be open at a time. */
  open: () => Promise<Session>;
  close: () => void;
};

/** Starts the driver on a virtual display, because WebKitGTK has no headless mode. */
export async function startWebKit(): Promise<WebKit> {
  const display = spawn("Xvfb", ["-displayfd", "3", ...DISPLAY_OPTIONS], {
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  let driver: ChildProcess | undefined;
  function close(): void {
    driver?.kill();
    display.kill();
  }

  try {
    await once(display, "spawn");
    const [number] = await once(display.stdio[3] as Readable, "data");
    const port = await freePort();
    driver = spawn(DRIVER, [`--port=${port}`], {
      stdio: "ignore",
      env: {
        ...process.env,
        DISPLAY: `:${String(number).trim()}`,
        GDK_BACKEND: "x11",
        // Emulating a GPU takes most of the CPU time.
        WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      },
    });
    await once(driver, "spawn");
    const url = `http://127.0.0.1:${port}`;
    await expect.poll(() => send("GET", `${url}/status`), POLLING).toBeDefined();
    return { open: () => openSession(url), close };
  } catch (error) {
    close();
    throw error;
  }
}

async function openSession(driver: string): Promise<Session> {
  const request = { capabilities: {} };
  const { sessionId } = await send<{ sessionId: string }>("POST", `${driver}/session`, request);
  return new Session(`${driver}/session/${sessionId}`);
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
