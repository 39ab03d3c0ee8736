// Each kind of address that a release has documented opens at its subject.
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { en } from "./wording";

/** A route, and a selector that matches only once its subject is shown. */
type Row = [route: string, subject: string];

const title = (text: string): string => `h1:has-text("${text}")`;
const tab = (text: string): string => `[aria-pressed=true]:has-text("${text}")`;
const filter = (text: string): string => `main [aria-current=page]:text-is("${text}")`;
const run = (text: string): string => `header button:has-text("${text}")`;
const screen = (at: number, all: number): string =>
  `button[aria-label="${en("story.screens", { at, all })}"]`;

const ROUTES: Record<string, Row[]> = {
  course: [
    ["start", title(en("door.title"))],
    ["learn", tab(en("path.zab"))],
    ["learn/map/using", tab(en("path.using"))],
    ["learn/map/zab", tab(en("path.zab"))],
    ["learn/map/challenges", tab(en("path.challenges"))],
    ["learn/home", tab(en("path.zab"))],
    ["challenge", tab(en("path.challenges"))],
    ["learn/recap/zab", title(en("path.zab"))],
    ["learn/review", title(en("nav.review"))],
    ["learn/recap/using", title(en("path.using"))],
    ["learn/practice", title(en("nav.review"))],
    ["lesson/leader-election", title("Who becomes the leader?")],
    ["learn/review/recovery", title(en("nav.review"))],
    ["lesson/leader-election/end", "[data-part=end]"],
    ["lesson/leader-election/practice/42", "[data-part=practice]"],
    ["challenge/half-quorum", 'main :text("Sell one seat twice")'],
    ["learn/drill/voter/42", `header :text("${en("drill.voter")}")`],
    ["learn/practice/all/newest-wins/7", "[data-answer]"],
    ["learn/map", "[data-course-item]"],
    ["learn/practice/zab", "main.filled button"],
  ],
  scenarios: [
    ["learn/scenarios", filter(en("nav.stories"))],
    ["learn/examples", 'a:has-text("9 9 9 8 8")'],
    ["learn/scenarios/all", filter(en("nav.allScenarios"))],
    ["learn/scenarios/sync", `h2:focus:text-is("${en("topic.sync")}")`],
    ["learn/scenarios/sync-trunc", "li:focus a[href='#/scenario/sync-trunc']"],
    ["learn/scenarios/polling-election", "li:focus a[href='#/scenario/polling-election']"],
    ["learn/bugs", filter(en("nav.bugs"))],
    ["learn/bugs/M02", "li:focus #bug-M02"],
    ["learn/scenarios/bug-half-is-a-quorum", "li:focus #bug-M30"],
    ["lab", run(en("title.freePlay"))],
    ["scenario/zab-in-ten-minutes", title("Zab in ten minutes")],
    ["scenario/stale-read/sync", title("A stale read")],
    ["scenario/five-server-election/elected", screen(4, 5)],
    ["scenario/sync-trunc/compared", screen(3, 4)],
    ["scenario/sync-trunc/packet.TRUNC", 'h2:text-is("TRUNC")'],
    ["scenario/polling-election", 'h2:has-text("LeaderElection")'],
    ["bug/M02", "[role=note] [title=M02]"],
    ["bug/M30/try", "[role=note] [title=M30]"],
  ],
  "real servers and teaching": [
    ["live", ':text("$ zablab up")'],
    ["recording", title(en("recording.open.title"))],
    ["real/logs", title(en("reader.title"))],
    ["learn/testing", "article h1"],
    ["learn/teach", `h2:has-text("${en("hub.plans")}")`],
    ["learn/mark", "textarea"],
    ["learn/teach/notes/zab", "[data-page=notes] article"],
    ["learn/answers", "textarea"],
    ["learn/handout/zab", "[data-page=handout] article"],
    ["lecture/ready/zab", `:text("${en("path.zab")}")`],
  ],
  reference: [
    ["pieces", title(en("pieces.title"))],
    ["learn/manual", "article h1"],
    ["learn/manual/reference/limits/clients", title("Limits")],
    ["learn/glossary/epoch", '.ref-target:has-text("epoch")'],
    ["learn/index", title(en("ref.index"))],
    ["learn/recipes", title(en("ref.recipes"))],
    ["learn/rules", title(en("ref.rules"))],
    ["learn/search?q=epoch", "main li a[href*=epoch]"],
    ["learn/scenarios?q=TRUNC", "main li a[href*=trunc]"],
  ],
};

test("each address opens at its subject", { timeout: 960_000 }, async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/index" });
  await page.locator(title(en("ref.index"))).waitFor();
  for (const [route, subject] of thinned(Object.values(ROUTES).flat(), 3)) {
    await page.evaluate((route) => (window.location.hash = `#/${route}`), route);
    const shown = page.locator(subject).filter({ visible: true });
    await expect.poll(() => shown.count(), { message: route, timeout: 60_000 }).toBeGreaterThan(0);
    expect(await page.getByRole("alert").count(), route).toBe(0);
  }
});
