// Regenerates the screenshots in docs/images: `npm run screenshots -- [SCRIPT...] [LANGUAGE]`.
import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";

import { type Browser, chromium } from "playwright-core";
import { preview } from "vite";

import { ensemble } from "./ensemble.ts";
import { guide } from "./guide.ts";
import { ending, lab } from "./lab.ts";
import { lecture } from "./lecture.ts";
import { log } from "./log.ts";
import { CHROMIUM, DIST, SCRATCH, WWW } from "./paths.ts";
import { readme } from "./readme.ts";
import { story } from "./story.ts";
import { type OpenTab, Tab, VIEWPORT } from "./tab.ts";
import { whatIf } from "./what-if.ts";

const SCRIPTS = { readme, lab, ending, lecture, ensemble, log, guide, story, "what-if": whatIf };
type Name = keyof typeof SCRIPTS;

const NAMES = Object.keys(SCRIPTS) as Name[];
const LANGUAGES = ["en", "zh-CN"];
/** The pages of docs/guide have no translation. */
const ENGLISH_ONLY: Name[] = ["guide", "ending", "what-if"];
/** An animation is large, so it is recorded only for a release. */
const ON_REQUEST: Name[] = ["readme"];
const TIMEOUT_MS = 30_000;

const words = process.argv.slice(2);

/** Returns the choices that the command line names, or the defaults if it names none. */
function selected<T extends string>(choices: T[], defaults = choices): T[] {
  const named = choices.filter((choice) => words.includes(choice));
  return named.length > 0 ? named : defaults;
}

async function run(browser: Browser, url: string, name: Name, language: string): Promise<void> {
  const tabs: Tab[] = [];
  const open: OpenTab = async (address, options) => {
    const page = await browser.newPage({
      viewport: VIEWPORT,
      locale: language,
      colorScheme: "light",
      reducedMotion: options?.hasMotion ? "no-preference" : "reduce",
      serviceWorkers: "block",
    });
    const tab = new Tab(page, language);
    tabs.push(tab);
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(new URL(address, url).href);
    return tab;
  };
  try {
    await SCRIPTS[name](open);
    console.log(`${name} (${language}): done`);
  } catch (error) {
    process.exitCode = 1;
    console.error(`${name} (${language}) failed; its tabs are saved in ${SCRATCH}`, error);
    for (const [index, { page }] of tabs.entries())
      await page.screenshot({ path: join(SCRATCH, `${name}-${index}.${language}.png`) });
  } finally {
    for (const { page } of tabs) await page.close();
  }
}

const known = [...NAMES, ...LANGUAGES];
const unknown = words.find((word) => !known.includes(word));
if (unknown) throw new Error(`invalid argument '${unknown}': expected one of ${known.join(", ")}`);
if (!existsSync(join(DIST, "zablab.html"))) {
  throw new Error("cannot find www/dist/zablab.html: run `cargo xtask page` first");
}
await rm(SCRATCH, { recursive: true, force: true });
await mkdir(SCRATCH, { recursive: true });

const server = await preview({
  configFile: false,
  root: WWW,
  preview: { host: "127.0.0.1", port: 0 },
});
const url = server.resolvedUrls?.local[0];
if (url === undefined) throw new Error("the preview server has no local address");
const browser = await chromium.launch({
  executablePath: CHROMIUM,
  args: ["--disable-gpu", "--disable-lcd-text", "--font-render-hinting=none"],
});
try {
  const defaults = NAMES.filter((name) => !ON_REQUEST.includes(name));
  for (const name of selected(NAMES, defaults)) {
    const languages = selected(LANGUAGES).filter(
      (one) => one === "en" || !ENGLISH_ONLY.includes(name),
    );
    for (const language of languages) await run(browser, url, name, language);
  }
} finally {
  await browser.close();
  await server.close();
}
