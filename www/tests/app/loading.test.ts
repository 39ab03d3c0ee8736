// While a page opens a run, it must show no other state of it than the one that was asked for.
import { expect, test } from "vitest";

import { Launcher } from "../../src/app/launcher.svelte";
import { Challenge } from "../../src/course/challenge/challenge.svelte";
import { loadChallenge } from "../../src/course/challenge/load-challenge";
import { openLesson } from "../../src/course/lesson/open-lesson";
import { CHALLENGES } from "../../src/course/outline/challenges";
import { Lab } from "../../src/engine/model/lab.svelte";
import { openScenario } from "../../src/manual/open-scenario";
import type { ParentChannel } from "../../src/teach/embed/parent-channel";
import { EmbedSession } from "../../src/teach/embed/embed-session.svelte";
import { parseOptions } from "../../src/teach/embed/url-options";
import { defined } from "../support/defined";
import { realPort } from "../support/real";
import { labAfter } from "../support/scripted";

const ignore = (): void => undefined;

/** Expects that the lab shows nothing, or its final position, whenever it waits for the simulator. */
async function expectOnlyStart(open: (lab: Lab) => Promise<unknown>): Promise<void> {
  const port = realPort();
  const shown = new Set<number | undefined>();
  const lab: Lab = new Lab({
    ...port,
    send(request) {
      shown.add(lab.picture?.cursor.position).add(lab.stepPicture?.cursor.position);
      port.send(request);
    },
  });
  lab.player.configure({ reducedMotion: true });

  await open(lab);
  const start = defined(lab.picture).cursor.position;
  expect(start).toBeGreaterThan(0);
  expect([...shown].filter((position) => position !== start)).toEqual([undefined]);
  lab.dispose();
}

test.each(["write-path/slow-follower", "write-path/two-deliveries", "write-path/practice/3"])(
  "the lesson step %s",
  (path) => expectOnlyStart(async (lab) => (await openLesson(lab, `#/lesson/${path}`))?.ready),
);

test("a challenge", async () => {
  const content = await loadChallenge(defined(CHALLENGES[0]).id);
  await expectOnlyStart((lab) => new Challenge(lab, content, ignore).start());
});

test("a scenario at a mark", () =>
  expectOnlyStart((lab) => openScenario(lab, "#/scenario/stale-read/sync")));

test.each(["election", "lock"] as const)("the lab's example %s", (name) =>
  expectOnlyStart((lab) => new Launcher(lab, false).startExample(name)),
);

test("a run that is restored after a reload, and an embed at a step", async () => {
  const original = await labAfter("given servers 3", "start all", "run for 1s", "crash 3");
  const link = defined(await original.queries.exportAs("zlab")).text;
  original.player.seekPosition(20);
  await expectOnlyStart((lab) => lab.opener.openLink(link, original.queries.viewState()));

  const parent = { notify: ignore } as unknown as ParentChannel;
  const { options } = parseOptions("");
  await expectOnlyStart((lab) => new EmbedSession(lab, options, parent).open(link, 20));
});
