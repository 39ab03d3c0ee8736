// Each kind of address that a release has documented opens at its subject.
import { expect } from "vitest";

import { test } from "./fixtures";

/** A route, and a selector that matches only once its subject is shown. */
type Row = [route: string, subject: string];

const title = (text: string): string => `h1:has-text("${text}")`;
const tab = (text: string): string => `[aria-pressed=true]:has-text("${text}")`;
const filter = (text: string): string => `main [aria-current=page]:text-is("${text}")`;
const run = (text: string): string => `header button:has-text("${text}")`;
const screen = (at: string): string => `button[aria-label="Screens: ${at}"]`;

const ROUTES: Record<string, Row[]> = {
  course: [
    ["start", title("ZooKeeper lets programs agree")],
    ["learn", tab("How Zab works")],
    ["learn/map/using", tab("Using ZooKeeper")],
    ["learn/map/zab", tab("How Zab works")],
    ["learn/map/challenges", tab("Drills and challenges")],
    ["learn/home", tab("How Zab works")],
    ["challenge", tab("Drills and challenges")],
    ["learn/recap/zab", title("How Zab works")],
    ["learn/review", title("Review")],
    ["learn/recap/using", title("Using ZooKeeper")],
    ["learn/practice", title("Review")],
    ["lesson/leader-election", title("Who becomes the leader?")],
    ["learn/review/recovery", title("Review")],
    ["lesson/leader-election/end", "[data-part=end]"],
    ["lesson/leader-election/practice/42", "[data-part=practice]"],
    ["challenge/half-quorum", 'main :text("Sell one seat twice")'],
    ["learn/drill/voter/42", 'header :text("Be a voter")'],
    ["learn/practice/all/newest-wins/7", "[data-answer]"],
    ["learn/map", "[data-course-item]"],
    ["learn/practice/zab", "main.filled button"],
  ],
  scenarios: [
    ["learn/scenarios", filter("Stories")],
    ["learn/examples", 'a:has-text("9 9 9 8 8")'],
    ["learn/scenarios/all", filter("All scenarios")],
    ["learn/scenarios/sync", 'h2:focus:text-is("Synchronization")'],
    ["learn/scenarios/sync-trunc", "li:focus a[href='#/scenario/sync-trunc']"],
    ["learn/scenarios/polling-election", "li:focus a[href='#/scenario/polling-election']"],
    ["learn/bugs", filter("Known bugs")],
    ["learn/bugs/M02", "li:focus #bug-M02"],
    ["learn/scenarios/bug-half-is-a-quorum", "li:focus #bug-M30"],
    ["lab", run("Free play")],
    ["scenario/zab-in-ten-minutes", title("Zab in ten minutes")],
    ["scenario/stale-read/sync", title("A stale read")],
    ["scenario/five-server-election/elected", screen("4/5")],
    ["scenario/sync-trunc/compared", screen("3/4")],
    ["scenario/sync-trunc/packet.TRUNC", 'h2:text-is("TRUNC")'],
    ["scenario/polling-election", 'h2:has-text("LeaderElection")'],
    ["bug/M02", "[role=note] [title=M02]"],
    ["bug/M30/try", "[role=note] [title=M30]"],
  ],
  "real servers and teaching": [
    ["live", ':text("$ zablab up")'],
    ["recording", title("No recording is open")],
    ["real/logs", title("What happened to your ensemble?")],
    ["learn/testing", "article h1"],
    ["learn/teach", 'h2:has-text("Ready lectures")'],
    ["learn/mark", "textarea"],
    ["learn/teach/notes/zab", "[data-page=notes] article"],
    ["learn/answers", "textarea"],
    ["learn/handout/zab", "[data-page=handout] article"],
    ["lecture/ready/zab", ':text("How Zab works")'],
  ],
  reference: [
    ["pieces", title("Legend")],
    ["learn/manual", "article h1"],
    ["learn/manual/reference/limits/clients", title("Limits")],
    ["learn/glossary/epoch", '.ref-target:has-text("epoch")'],
    ["learn/index", title("Index")],
    ["learn/recipes", title("recipes")],
    ["learn/rules", title("eight rules")],
    ["learn/search?q=epoch", "main li a[href*=epoch]"],
    ["learn/scenarios?q=TRUNC", "main li a[href*=trunc]"],
  ],
};

test.for(Object.entries(ROUTES))("%s", { timeout: 240_000 }, async ([, rows], { lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/index" });
  await page.locator(title("Index")).waitFor();
  for (const [route, subject] of rows) {
    await page.evaluate((route) => (window.location.hash = `#/${route}`), route);
    const shown = page.locator(subject).filter({ visible: true });
    await expect.poll(() => shown.count(), { message: route, timeout: 60_000 }).toBeGreaterThan(0);
    expect(await page.getByRole("alert").count(), route).toBe(0);
  }
});
