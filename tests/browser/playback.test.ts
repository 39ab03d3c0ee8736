// Playback waits for each caption, resumes after an action, and survives a reload.
import { expect } from "vitest";

import { fastForward, runUntil } from "./clock";
import { test } from "./fixtures";
import { waitFor } from "./harness";
import { opened, saved } from "./reader";
import { anyOf, en } from "./wording";

declare global {
  interface Window {
    /** Each caption, and how long it was shown in milliseconds of the fake clock. */
    captions: { text: string; ms: number }[];
  }
}

/** Runs in the page. */
function recordCaptions(): void {
  window.captions = [];
  let text = "";
  let since = 0;
  const sample = (time: number): void => {
    const current = document.querySelector(".narration .text")?.textContent?.trim() ?? "";
    if (current !== text) {
      if (text !== "") window.captions.push({ text, ms: time - since });
      [text, since] = [current, time];
    }
    requestAnimationFrame(sample);
  };
  requestAnimationFrame(sample);
}

test("captions can wait for the reader, and an action resumes an idle run", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  await page.evaluate(() => {
    window.zablab.lab.player.setSpeed(4);
    window.zablab.lab.player.configure({ waitsForReader: true });
  });
  const untilIdle = (): Promise<void> => fastForward(page, () => window.zablab.lab.idle);

  // Space controls playback even on a selected server. It must not trigger one of its actions.
  await page.locator("button[data-host=s3]").click();
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press("Space");
  expect(await page.evaluate(() => window.zablab.lab.picture?.servers.every(({ up }) => up))).toBe(
    true,
  );
  await untilIdle();

  await page.evaluate(recordCaptions);
  await page.locator("button[data-host=s3]").click();
  await page.getByRole("button", { name: en("action.crash"), exact: true }).click();
  await waitFor(page, () => window.zablab.lab.playing && !window.zablab.lab.idle);
  await untilIdle();
  const roles = await page.evaluate(() =>
    window.zablab.lab.picture?.servers.map(({ up }) => up?.role ?? "down"),
  );
  expect(roles).toEqual(["Following", "Leading", "down"]);

  // Routine steps pass quickly. A decision stays for at least half of its reading time.
  // A caption is recorded in the frame after it has been replaced.
  const serving = en.family("step.established");
  const captions = () => page.evaluate(() => window.captions);
  await runUntil(page, async () => (await captions()).some(({ text }) => serving.test(text)));
  const decision = anyOf(en.like("step.phase.win"), serving);
  const decisions = (await captions()).filter(({ text }) => decision.test(text));
  expect(decisions.length).toBe(2);
  for (const { text, ms } of decisions)
    expect(ms, text).toBeGreaterThan((400 + 40 * text.length) / 2 / 4 - 101);

  await saved(page);
  await page.reload();
  await waitFor(page, () => window.zablab?.lab.picture?.servers[2]?.up === null);
  await close();
});

test("messages and the handle follow the cursor between two steps", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  await page.getByRole("slider").waitFor();
  const [start, later, back] = await page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.opener.open("zablab script 2\ngiven servers 3\ngiven delay 150ms\n", ["start all"]);
    while (!lab.picture?.flights.length) await lab.player.stepForward();
    const { position } = lab;
    await lab.player.stepForward();
    const places = [];
    // No timer runs in between, so the messages are not placed again.
    for (const fraction of [0.01, 0.6, 0.01]) {
      lab.player.seekPosition(position, fraction);
      await new Promise<void>(queueMicrotask);
      const [message, handle] = ["[data-message]", "[role=slider] .handle"].map((selector) =>
        document.querySelector(selector)?.getBoundingClientRect(),
      );
      places.push({ message: [message?.x, message?.y], handle: handle?.x ?? NaN });
    }
    return places;
  });
  expect(later?.message).not.toEqual(start?.message);
  expect(later?.handle).toBeGreaterThan(start?.handle ?? NaN);
  expect(back).toEqual(start);
  await close();
});

test("a moving message keeps its animation when other messages arrive", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  const { steps, most } = await page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.opener.open("zablab script 2\ngiven servers 5\n", ["start all"]);
    await lab.player.runUntilQuiet();
    const drawings = new Map<Animation, Set<string>>();
    for (let position = 0; position < 80; position += 1) {
      lab.player.seekPosition(position, 1e-6 * (1 + position));
      await new Promise<void>(queueMicrotask);
      const messages = [...document.querySelectorAll<HTMLElement>("[data-stage] [data-message]")];
      const drawing = messages.map(({ dataset }) => dataset["message"]).join();
      for (const animation of messages.flatMap((message) => message.getAnimations()))
        drawings.set(animation, new Set(drawings.get(animation)).add(drawing));
    }
    const sets = [...drawings.values()];
    return {
      steps: new Set(sets.flatMap((set) => [...set])).size,
      most: Math.max(...sets.map(({ size }) => size)),
    };
  });
  expect(steps).toBeGreaterThan(5);
  expect(most).toBeGreaterThan(3);
  await close();
});

test("a message does not jump when a step adds or delivers others", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  const longest = await page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.opener.open("zablab script 2\ngiven servers 5\n", ["start all", "c1: connect 1"]);
    await lab.player.runUntilQuiet();
    const first = lab.position;
    await lab.edits.act("c1: create /a");
    await lab.player.runUntilQuiet();
    const last = lab.position;
    lab.player.seekPosition(first);

    let before = new Map<Element, DOMPoint>();
    let longest = 0;
    // No time passes, so every slide stays at its start.
    for (let display_ms = lab.displayNow; lab.position < last; display_ms += 4) {
      lab.player.seekDisplayTime(display_ms);
      await new Promise<void>(queueMicrotask);
      const now = new Map<Element, DOMPoint>();
      for (const message of document.querySelectorAll("[data-stage] [data-message]")) {
        const { x, y, width, height } = message.getBoundingClientRect();
        const center = new DOMPoint(x + width / 2, y + height / 2);
        const old = before.get(message) ?? center;
        longest = Math.max(longest, Math.hypot(center.x - old.x, center.y - old.y));
        now.set(message, center);
      }
      before = now;
    }
    return longest;
  });
  expect(longest).toBeLessThan(15);
  await close();
});

test("two votes are compared in order only where playback pauses", async ({ lab }) => {
  // The stage compares votes only in a window that is too low for the whole band.
  const { page, close } = await lab.open({ greeted: true, size: { width: 900, height: 620 } });
  await opened(page);
  const { stepped, played, compared } = await page.evaluate(async () => {
    const { lab } = window.zablab;
    const parts = (): Element[] => [...document.querySelectorAll("[data-item] [data-enters]")];
    const hidden = (): number => parts().filter((part) => part.getAnimations().length > 0).length;
    await lab.opener.open("zablab script 2\ngiven servers 3\n", ["start all"]);
    for (let steps = 0; parts().length === 0; steps += 1) {
      if (steps === 100) throw new Error("no votes are compared on the stage");
      await lab.player.stepForward();
    }
    await new Promise<void>(queueMicrotask);
    const stepped = hidden();

    lab.player.seekPosition(0);
    await new Promise<void>(queueMicrotask);
    lab.player.configure({ readingTime: () => 0, byBeat: false });
    lab.player.play();
    while (parts().length === 0) await new Promise(requestAnimationFrame);
    return { stepped, played: hidden(), compared: parts().length };
  });
  expect({ stepped, played, compared }).toEqual({ stepped: 2, played: 0, compared: 2 });
  await close();
});

test("the hosts show the same after moving through steps as after a seek", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  const { moved, sought, redrawn } = await page.evaluate(async () => {
    const { lab } = window.zablab;
    const drawing = (): (string | null)[] =>
      [...document.querySelectorAll('[data-stage] [data-item]:not([data-item="key"]) text')]
        .map((element) => element.textContent)
        .sort();
    await lab.opener.open("zablab script 2\ngiven servers 3\n", ["start all", "c1: connect 1"]);
    await lab.player.runUntilQuiet();
    const positions = Array.from({ length: Math.min(lab.position, 120) }, (_, index) => index);
    let redrawn = 0;
    const observer = new MutationObserver(() => (redrawn += 1));
    const visit = async (fraction: (position: number) => number): Promise<(string | null)[][]> => {
      const drawings = [];
      for (const position of positions) {
        lab.player.seekPosition(position, fraction(position));
        await new Promise<void>(queueMicrotask);
        drawings.push(drawing());
      }
      return drawings;
    };
    const sought = await visit(() => 0);
    const stage = document.querySelector("[data-stage]");
    if (stage) observer.observe(stage, { subtree: true, attributes: true, childList: true });
    const moved = await visit((position) => 1e-6 * (1 + position));
    return { moved, sought, redrawn };
  });
  expect(new Set(sought.map(String)).size).toBeGreaterThan(10);
  expect(moved).toEqual(sought);
  expect(redrawn).toBeLessThan(moved.length * 0.75);
  await close();
});

test("the timeline shows no phase beyond what has been played", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true });
  await opened(page);
  await page.getByRole("slider").waitFor();
  const edges = await page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.opener.open("zablab script 2\ngiven servers 3\n", ["start all"]);
    const edges = [];
    for (let step = 0; step < 16; step += 1) {
      await lab.player.stepForward();
      await new Promise<void>(queueMicrotask);
      const handle = document.querySelector("[role=slider] .handle")?.getBoundingClientRect();
      if (!handle || lab.displayNow < 500) continue;
      const isPhase = (x: number): boolean =>
        Boolean(
          document.elementFromPoint(x, handle.y + handle.height / 2)?.closest("[data-phase]"),
        );
      const ahead = Array.from({ length: 50 }, (_, index) => handle.right + 2 * index + 1);
      edges.push([isPhase(handle.x - 2), ahead.some(isPhase)]);
    }
    return edges;
  });
  expect(edges.length).toBeGreaterThan(5);
  expect(edges).toEqual(edges.map(() => [true, false]));
  await close();
});
