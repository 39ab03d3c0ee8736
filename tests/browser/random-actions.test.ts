// Seeded random actions on every kind of page must cause no error.
// RANDOM_ACTIONS sets their total number, RANDOM_SEED the seed, and RANDOM_LOG=1 prints them all.
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";

import type { Page } from "playwright-core";
import { onTestFailed, onTestFinished } from "vitest";

import { STORIES } from "../../www/src/course/stories/stories";
import { ALL_BUGS } from "../../www/src/engine/model/setups/bugs";
import { DRILL_NAMES } from "../../www/src/course/outline/drills";
import { encodePlaylist } from "../../www/src/teach/playlist/playlist-format";
import { thinned } from "../../www/tests/support/part";
import released from "../released/3e6f5fc/progress.json";
import { startEnsemble } from "./ensemble";
import { test } from "./fixtures";
import { SIZES, waitFor } from "./harness";
import { allowError } from "./page-errors";
import { Random, RandomUser } from "./random-user";
import { drop } from "./reader";
import { inAnyLanguage } from "./wording";

const ACTIONS = Number(process.env["RANDOM_ACTIONS"] ?? 100);
const SEED = process.env["RANDOM_SEED"] ?? "1";
if (!Number.isInteger(ACTIONS) || ACTIONS < 1)
  throw new Error(`invalid RANDOM_ACTIONS '${process.env["RANDOM_ACTIONS"]}'`);
/** A longer run visits every page several times, so that a failure has a short list of actions. */
const ACTIONS_PER_ROUND_MAX = 1_250;

const VARIANTS = [
  { size: "desktop", language: "en" },
  { size: "phone", language: "zh-CN" },
  { size: "desktop", language: "zh-CN" },
  { size: "phone", language: "en" },
] as const;

const inRepository = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const namesIn = (path: string): string[] =>
  readdirSync(inRepository(path))
    .filter((file) => !file.endsWith(".md"))
    .map((file) => basename(file, ".txt"))
    .sort();
const scenariosOf = (topic: string): string[] => namesIn(`lessons/scenarios/${topic}`);

const LESSONS = namesIn("lessons/course");
const CHALLENGES = namesIn("lessons/challenges");
const SCENARIOS = namesIn("lessons/scenarios").flatMap(scenariosOf);
const RECORDINGS = ["failover", "observer", "race", "standalone", "synchronization"];
const EXERCISE =
  'zablab script 2\ngiven servers 3\ngiven question "Who?"\ngiven answer leader\nstart all\n';
const ASSIGNMENT = encodePlaylist({
  use: "assignment",
  title: "Homework",
  items: [
    { is: "problem", id: "uncommitted", seed: 1 },
    { is: "run", title: "Election", source: EXERCISE },
    { is: "problem", id: "acks", seed: 1 },
    { is: "lesson", id: "leader-election", from: "latecomer" },
    { is: "question", title: "Why do quorums overlap?", points: 4 },
  ],
});

type PageKind = {
  /** Its share of the actions. */
  weight: number;
  /** One of them is opened. The live page has an address of its own. */
  routes: string[] | "live";
  /** Leads from the route to the page under test. */
  enter?: (page: Page, random: Random) => Promise<void>;
};

const under = (prefix: string, names: readonly string[]): string[] =>
  names.map((name) => `${prefix}/${name}`);

const PAGES: Record<string, PageKind> = {
  "front door": { weight: 2, routes: ["#/start"] },
  lab: { weight: 7, routes: ["#/lab"] },
  scenario: { weight: 4, routes: under("#/scenario", SCENARIOS) },
  bug: { weight: 3, routes: under("#/bug", ALL_BUGS) },
  story: { weight: 3, routes: under("#/scenario", [...STORIES]) },
  Paxos: { weight: 3, routes: under("#/scenario", scenariosOf("paxos")) },
  "what if": { weight: 2, routes: STORIES.map((id) => `#/scenario/${id}?lab`), enter: openWhatIf },
  exercise: { weight: 2, routes: ["#/lab"], enter: openExercise },
  lesson: { weight: 3, routes: under("#/lesson", LESSONS) },
  challenge: { weight: 3, routes: under("#/challenge", CHALLENGES) },
  drill: { weight: 1, routes: DRILL_NAMES.map((name) => `#/learn/drill/${name}/1`) },
  review: { weight: 1, routes: ["#/learn/review"] },
  "course map": { weight: 1, routes: ["#/learn/map/zab"] },
  manual: { weight: 1, routes: under("#/learn", ["manual", "manual/tutorials/lab"]) },
  reference: {
    weight: 1,
    routes: [...under("#/learn", ["glossary", "rules", "recipes"]), "#/pieces"],
  },
  gallery: {
    weight: 1,
    routes: under("#/learn", ["scenarios", "scenarios/all", "examples", "bugs"]),
  },
  search: { weight: 1, routes: ["#/learn/search?q=leader"] },
  teach: { weight: 2, routes: ["#/learn/teach"] },
  lecture: { weight: 2, routes: ["#/lecture/ready/zab", "#/lecture/lesson/write-path"] },
  assignment: { weight: 2, routes: [`#/assignment/${ASSIGNMENT}`], enter: enterStudent },
  marking: { weight: 1, routes: ["#/learn/mark"], enter: pasteHandInCode },
  embed: {
    weight: 2,
    routes: under("?embed#", ["lab", "bug/M02", "lesson/write-path", "scenario/split-brain"]),
  },
  "log reader": { weight: 2, routes: ["#/real/logs"], enter: openExampleLogs },
  recording: { weight: 3, routes: ["#/lab"], enter: openRecording },
  live: { weight: 5, routes: "live" },
};

async function openWhatIf(page: Page): Promise<void> {
  await waitFor(page, () => window.zablab?.lab.outline);
  await page
    .locator("footer")
    .getByRole("button", { name: inAnyLanguage("whatIf.title") })
    .click();
  await page.getByRole("menuitem").first().click();
}

async function openExercise(page: Page): Promise<void> {
  await waitFor(page, () => window.zablab?.lab.picture);
  await drop(page, "exercise.txt", EXERCISE);
  await waitFor(page, () => window.zablab.lab.exercise);
}

async function enterStudent(page: Page): Promise<void> {
  await page.getByRole("textbox").first().fill("007");
  await page.getByRole("textbox").last().fill("Ada");
  await page.keyboard.press("Enter");
}

async function pasteHandInCode(page: Page): Promise<void> {
  await page.locator("textarea").first().fill(released.code);
}

async function openExampleLogs(page: Page): Promise<void> {
  await page.getByRole("button", { name: inAnyLanguage("reader.example") }).click();
  await page.locator(".reader-incidents").waitFor();
}

async function openRecording(page: Page, random: Random): Promise<void> {
  const name = `${random.pick(RECORDINGS)}.zrec`;
  await waitFor(page, () => window.zablab?.lab.picture);
  await drop(page, name, readFileSync(inRepository(`sim/tests/recordings/${name}`)));
  await waitFor(page, () => window.zablabRecording?.lab.picture);
}

async function startLivePage(): Promise<{ url: string; route: string }> {
  const { live, stop } = await startEnsemble();
  onTestFinished(stop);
  return live;
}

/** Waits until the page has content besides its header, and its simulator has started. */
async function waitUntilUsable(page: Page): Promise<void> {
  await page.locator("main :is(a, button, input, textarea, h2):visible").first().waitFor();
  await waitFor(page, () => window.zablab?.lab.status !== "loading");
}

const ROUNDS = Math.ceil(ACTIONS / ACTIONS_PER_ROUND_MAX);
const TOTAL_WEIGHT = Object.values(PAGES).reduce((sum, { weight }) => sum + weight, 0);
const NUMBERED = [...Object.entries(PAGES).entries()];
const VISITED = thinned(NUMBERED, 6);
const FIRST_VARIANT = new Random(SEED).pick([...VARIANTS.keys()]);

for (let round = 1; round <= ROUNDS; round += 1) {
  for (const [index, [kind, { weight, routes, enter }]] of VISITED) {
    const name = `round ${round}, ${kind}`;
    const variant = VARIANTS[(FIRST_VARIANT + round + index) % VARIANTS.length];
    const { size, language } = variant ?? VARIANTS[0];

    test(`${name} (${size}, ${language})`, async ({ lab }) => {
      // A random user can run a script without a header.
      allowError(/# default revision/);
      const seed = `${SEED} ${name}`;
      const random = new Random(seed);
      const address = routes === "live" ? await startLivePage() : { route: random.pick(routes) };
      let log: string[] = [];
      onTestFailed(() => {
        const variables = `RANDOM_SEED=${SEED} RANDOM_ACTIONS=${ACTIONS}`;
        const command = `${variables} npm run test:browser -- random-actions -t '${name} '`;
        console.error([`open ${address.route}`, ...log, `To repeat: ${command}`].join("\n"));
      });

      const { page } = await lab.open({ ...address, size: SIZES[size], language });
      await waitUntilUsable(page);
      await enter?.(page, random);
      const user = new RandomUser(page, seed, size === "phone");
      log = user.log;
      await user.run(Math.ceil((ACTIONS * weight) / TOTAL_WEIGHT / ROUNDS));
      if (process.env["RANDOM_LOG"]) console.log([address.route, ...log].join("\n"));
    });
  }
}
