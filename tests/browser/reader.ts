// Reads the model of an open page, and performs steps that many tests share.
import { readFile } from "node:fs/promises";

import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import type { LabApi } from "../../www/src/engine/model/api";
import { runUntil } from "./clock";
import { waitFor } from "./harness";
import { en, inAnyLanguage, startingWith } from "./wording";

declare global {
  interface Window {
    zablab: { lab: LabApi };
  }
}

/** The simulator's state at the cursor, independent of how the page shows it. */
export type State = {
  branch: number;
  position: number;
  at_us: number;
  branches: number;
  playing: boolean;
  /** Null for a server that is down. */
  servers: ({
    role: string;
    phase: string;
    leader: number | null;
    last: string;
    votes: number | null;
  } | null)[];
  flights: { id: string; kind: string; from: string; to: string }[];
  /** The server that each client is connected to. */
  clients: (number | null)[];
  results: string[];
};

/** Runs in the page. */
const look = (): State => {
  const { lab } = window.zablab;
  const { picture } = lab;
  if (!picture) throw new Error("nothing is open");
  return {
    branch: lab.cursor.branch,
    position: lab.cursor.position,
    at_us: picture.at_us,
    branches: lab.lanes.length,
    playing: lab.playing,
    servers: picture.servers.map(
      ({ up }) =>
        up && {
          role: up.role,
          phase: up.phase,
          leader: up.leader,
          last: `${up.last_processed.epoch}.${up.last_processed.counter}`,
          votes: up.vote?.leader ?? null,
        },
    ),
    flights: picture.flights.map(({ flight: { id, kind, from, to } }) => ({ id, kind, from, to })),
    clients: picture.clients.map((client) => (client.state === "Connected" ? client.server : null)),
    results: picture.clients.flatMap(({ done }) => done.map(({ op, result }) => `${op} ${result}`)),
  };
};

export const state = (page: Page): Promise<State> => page.evaluate(look);

/** Waits until a run is open and paused. */
export const opened = (page: Page): Promise<void> =>
  waitFor(page, () => {
    const lab = window.zablab?.lab;
    return lab !== undefined && lab.picture !== null && !lab.playing && !lab.working;
  });

/** The data of the current picture, as JSON. */
export const pictureText = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.stringify({ ...window.zablab.lab.picture, fresh: [] }));

/** Removes the pauses for reading captions. */
export const skim = (page: Page): Promise<void> =>
  page.evaluate(() => window.zablab.lab.player.configure({ readingTime: () => 0 }));

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });

export const click = (page: Page, name: string | RegExp): Promise<void> =>
  button(page, name).click();

/** Chooses an item of the scenario menu. */
export async function chooseScenario(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole("button", { name: startingWith(inAnyLanguage("scenario.label")) }).click();
  await page.getByRole("menuitem", { name }).click();
}

/** Opens a tab of the side panel, and the panel if it is closed. */
export async function openPanel(page: Page, tab: string): Promise<void> {
  const inspect = page.getByRole("button", { name: en("header.inspect") });
  if ((await inspect.getAttribute("aria-expanded")) === "false") await inspect.click();
  await page.getByRole("tab", { name: tab }).click();
}

/** Advances the clock until the core's state satisfies `holds`, and returns that state. */
export const until = async (
  page: Page,
  what: string,
  holds: (state: State) => boolean,
): Promise<State> => {
  let now = await state(page);
  const isReached = await runUntil(page, async () => holds((now = await state(page))));
  expect(isReached, `${what}: ${JSON.stringify(now)}`).toBe(true);
  return now;
};

/** Waits until the open run is stored, which needs the simulator. */
export const saved = (page: Page): Promise<void> =>
  waitFor(page, () => window.zablab.lab.status === "ready" && sessionStorage.getItem("zablab.run"));

/** Clicks a button, and returns the file that it offers. */
export async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent("download"), click(page, name)]);
  return readFile(await file.path());
}

export async function drop(page: Page, name: string, content: Buffer | string): Promise<void> {
  await page.evaluate(
    ({ name, bytes }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
      for (const type of ["dragover", "drop"]) {
        document.body.dispatchEvent(
          new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }),
        );
      }
    },
    { name, bytes: [...Buffer.from(content)] },
  );
}
