// Opens the built page in Chromium. Besides the errors of page-errors.ts, a failed request fails
// the test.
import { mkdir, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";
import type { Browser, BrowserContext, Frame, Page, Request } from "playwright-core";
import { onTestFinished } from "vitest";

import { installClock } from "./clock";
import {
  assertNoPageErrors,
  reportPageError,
  unnamedErrors,
  watchBrowser,
  whileDiscarding,
} from "./page-errors";
import { BLANK, serve } from "./server";
import { watchRevisions } from "./watch-revisions";

/** The headless shell uses about a fifth less CPU time than the full browser. */
const CHROMIUM = process.env["CHROMIUM"] ?? "/usr/bin/chromium-headless-shell";
/** Generous, for busy machines. */
export const PATIENCE_MS = 30_000;
const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--in-process-gpu",
];
/** A test's page lives for seconds, so optimizing its module costs more than it saves. */
const UNOPTIMIZED = "--js-flags=--no-wasm-tier-up --no-wasm-dynamic-tiering";
const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
export const DIST = process.env.ZABLAB_PAGE ?? here("../../www/dist");
const PICTURES = process.env["PICTURES_DIR"] ?? here("../../target/pictures");

export type Language = "en" | "zh-CN";
export type Theme = "light" | "dark";
export type Size = { width: number; height: number };

export const LANGUAGES: Language[] = ["en", "zh-CN"];
export const THEMES: Theme[] = ["light", "dark"];
export const SIZES = {
  desktop: { width: 1440, height: 900 },
  tablet: { width: 1024, height: 768 },
  phone: { width: 390, height: 844 },
} satisfies Record<string, Size>;

export type Reader = {
  language?: Language;
  theme?: Theme;
  size?: Size;
  /** Emulates `prefers-reduced-motion`, which also turns autoplay off. */
  calm?: boolean;
  /** Skips the front door. */
  greeted?: boolean;
  /** Allows the service worker. */
  keeps?: boolean;
  /** Loads the page from this server instead of the static one. */
  url?: string;
  /** Appended to the page's URL, such as `#/lab`. */
  route?: string;
  /** Runs before the page is loaded. */
  prepare?: (page: Page) => Promise<void>;
};

/** An open page. */
export type Visit = {
  page: Page;
  /** The URLs of all requests. */
  requests: string[];
  /** Ends the visit before the test ends, so that the test's next visit can reuse the page. */
  close: () => Promise<void>;
};

export type Lab = {
  url: string;
  open: (reader?: Reader) => Promise<Visit>;
  /** Stops the server. The pages stay open until the browser closes. */
  close: () => Promise<void>;
};

/** Chromium itself occasionally crashes in `getenv` while it starts, before it has opened a page. */
function launchChromium(args: string[]): Promise<Browser> {
  const launch = (): Promise<Browser> => chromium.launch({ executablePath: CHROMIUM, args });
  return launch().catch(launch).catch(launch);
}

/** A flag in `flags` replaces a default flag of the same name. */
export const startBrowser = (flags: string[] = []): Promise<Browser> =>
  launchChromium([...FLAGS, UNOPTIMIZED, ...flags]).then(watchBrowser);

/** Starts a browser that optimizes WebAssembly, as those of users do. */
export const startBenchmarkBrowser = (): Promise<Browser> => launchChromium(FLAGS);

/** Serves `folder` under `path`, for visits with `browser`. */
export const serveLab = async (browser: Browser, path = "/", folder = DIST): Promise<Lab> => {
  const server = await serve(folder, path);
  const idle: IdlePages = new Map();
  return {
    url: server.url,
    open: (reader = {}) => visit(browser, idle, server.url, reader),
    close: server.close,
  };
};

/** Pages that a test has closed cleanly, by the options that cannot be changed later. */
type IdlePages = Map<string, Page>;

const newPage = async (
  browser: Browser,
  locale: Language,
  hasTouch: boolean,
  keeps: boolean,
): Promise<Page> => {
  const context = await browser.newContext({ locale, hasTouch });
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(installClock);
  await context.addInitScript(countFrames);
  await watchRevisions(context);
  // The service worker would download all files in the background.
  if (!keeps)
    await context.addInitScript(() => {
      Reflect.deleteProperty(Navigator.prototype, "serviceWorker");
    });
  return context.newPage();
};

/** Leaves the lab and clears its storage. A reused page loads in half the time of a new one. */
const reset = async (page: Page, url: string): Promise<void> => {
  await page.mouse.move(0, 0);
  await page.goto(new URL(BLANK, url).href);
  await page.evaluate(() => {
    window.localStorage.clear();
    window.sessionStorage.clear();
  });
};

const visit = async (
  browser: Browser,
  idle: IdlePages,
  url: string,
  reader: Reader,
): Promise<Visit> => {
  const {
    language = "en",
    theme = "light",
    size = SIZES.desktop,
    calm = false,
    greeted = false,
    keeps = false,
    route = "",
  } = reader;
  const hasTouch = size.width < 720;
  const key = `${language} ${hasTouch}`;
  const isReusable = !keeps && !reader.prepare && !reader.url;
  const reused = isReusable ? idle.get(key) : undefined;
  if (reused) idle.delete(key);
  const page = reused ?? (await newPage(browser, language, hasTouch, keeps));
  const context = page.context();
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme: theme, reducedMotion: calm ? "reduce" : "no-preference" });
  if (greeted) {
    if (!reused) await reset(page, url);
    await page.evaluate(() => window.localStorage.setItem("zablab.first", "closed"));
  }
  const requests = watchRequests(context);
  let isClosed = false;
  const close = async (): Promise<void> => {
    assertNoPageErrors();
    for (const event of ["request", "requestfailed", "response"]) context.removeAllListeners(event);
    if (isReusable && context.pages().length === 1 && !idle.has(key)) {
      await whileDiscarding(context, () => reset(page, url));
      idle.set(key, page);
    } else {
      await whileDiscarding(context, () => context.close());
    }
    isClosed = true;
  };
  onTestFinished(async ({ task }) => {
    if (isClosed) return;
    if (task.result?.state !== "fail" && unnamedErrors().length === 0) return close();

    const text = await page.innerText("body", { timeout: 1_000 }).catch(String);
    console.error(`The page shows: ${text.replaceAll(/\s+/g, " ").slice(0, 2_000)}`);
    await whileDiscarding(context, () => context.close());
  });
  await reader.prepare?.(page);
  await page.goto((reader.url ?? url) + route);
  await page.locator("#app > *").first().waitFor();
  return { page, requests, close };
};

/** Reports failed requests as errors. Returns a growing list of the URLs of all requests. */
const watchRequests = (context: BrowserContext): string[] => {
  const requests: string[] = [];
  context.on("request", (request) => requests.push(request.url()));
  // Chromium may report an answered request without a body as aborted.
  const answered = new Set<Request>();
  context.on("requestfailed", (request) => {
    const read = answered.has(request) && request.method() === "HEAD";
    // Chromium requests the icon again on each URL change, and aborts the previous request.
    const isIcon = request.url().endsWith("/icon.svg");
    // The live page ends its streams by aborting them.
    const isStream = new URL(request.url()).pathname.startsWith("/live/");
    // A reload aborts the assets that are still loading, and so does a worker that is terminated.
    const isAsset = new URL(request.url()).pathname.includes("/assets/");
    const isChunk = isAsset || ["script", "stylesheet", "font"].includes(request.resourceType());
    const mayAbort = read || isIcon || isStream || isChunk;
    if (mayAbort && request.failure()?.errorText === "net::ERR_ABORTED") return;
    const reason = request.failure()?.errorText ?? "failed";
    reportPageError(`${request.method()} ${request.url()}: ${reason}`, context);
  });
  context.on("response", (response) => {
    if (response.ok()) answered.add(response.request());
    if (response.status() >= 400)
      reportPageError(`${response.url()}: ${response.status()}`, context);
  });
  return requests;
};

declare global {
  interface Window {
    /** The number of calls to `requestAnimationFrame`. */
    framesAsked: number;
  }
}

/** Runs in the page before its own scripts. */
export const countFrames = (): void => {
  window.framesAsked = 0;
  const ask = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => {
    window.framesAsked += 1;
    return ask(callback);
  };
};

/** Waits for a condition in the page. Polls by timer, so that no animation frames are requested. */
export const waitFor = async (page: Page, holds: () => unknown): Promise<void> => {
  await page.waitForFunction(holds, undefined, { polling: 50 });
};

/** Counts the animation frames that the page requests within `ms`. */
export const framesAskedIn = (page: Page, ms: number): Promise<number> =>
  page.evaluate(async (wait) => {
    const before = window.framesAsked;
    await new Promise((done) => setTimeout(done, wait));
    return window.framesAsked - before;
  }, ms);

const AXE = createRequire(new URL("../../www/package.json", import.meta.url)).resolve(
  "axe-core/axe.min.js",
);

type Finding = { id: string; help: string; nodes: { target: string[]; failureSummary: string }[] };
declare const axe: { run: (what: unknown, how: unknown) => Promise<{ violations: Finding[] }> };

/** Returns one line for each axe violation, including target size and best practices. */
export const axeFindings = async (
  page: Page | Frame,
  { within, only }: { within?: string; only?: string[] } = {},
): Promise<string[]> => {
  // Evaluated through the debugger, because the content security policy forbids injected scripts.
  if (!(await page.evaluate(() => "axe" in window)))
    await page.evaluate(await readFile(AXE, "utf8"));
  const violations = await page.evaluate(
    async ({ within, only }) => {
      const run = await axe.run(within === undefined ? document : { include: [[within]] }, {
        resultTypes: ["violations"],
        ...(only ? { runOnly: only } : { rules: { "target-size": { enabled: true } } }),
      });
      return run.violations.map(({ id, help, nodes }) => ({
        id,
        help,
        nodes: nodes.map(({ target, failureSummary }) => ({ target, failureSummary })),
      }));
    },
    { within, only },
  );
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map(
      ({ target, failureSummary }) => `${id}: ${help}: ${target.join(" ")}\n${failureSummary}`,
    ),
  );
};

/**
 * Returns horizontal overflow: of the page, of elements that do not match `may`, and controls
 * outside the window.
 */
export const sideways = (page: Page, may: string): Promise<string[]> =>
  page.evaluate((may) => {
    const found: string[] = [];
    const say = (what: string, element: Element): void => {
      found.push(
        `${what}: ${element.tagName.toLowerCase()}.${[...element.classList].join(".")} "${(element.textContent ?? "").trim().slice(0, 40)}"`,
      );
    };
    const root = document.documentElement;
    if (root.scrollWidth > root.clientWidth)
      say(`${root.scrollWidth - root.clientWidth} px too wide`, root);
    for (const element of document.querySelectorAll<HTMLElement>("body, body *:not(svg, svg *)")) {
      // Visually hidden text and form fields overflow by design.
      if (element.clientWidth <= 1 || element.matches("input, select") || element.closest(may))
        continue;
      const over = element.scrollWidth - element.clientWidth;
      const { overflowX, textOverflow } = getComputedStyle(element);
      if (over > 1 && overflowX !== "visible" && textOverflow !== "ellipsis")
        say(`${over} px hidden`, element);
      if (!element.matches("button, input, select, a")) continue;
      const box = element.getBoundingClientRect();
      if (box.width > 0 && (box.left < -1 || box.right > root.clientWidth + 1))
        say("beyond the edge", element);
    }
    return found;
  }, may);

/** With `PICTURES=1`, saves a screenshot as `NAME.png` in `PICTURES_DIR` or `target/pictures`. */
export const picture = async (page: Page, name: string): Promise<void> => {
  if (!process.env["PICTURES"]) return;
  await mkdir(PICTURES, { recursive: true });
  await page.screenshot({ path: `${PICTURES}/${name}.png` });
};
