// The picture that the status of real servers gives, against the replay of their recording.
import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

import { startEnsemble } from "./ensemble";
import { test } from "./fixtures";
import { picture } from "./harness";
import { allowError } from "./page-errors";
import { en } from "./wording";

const QUORUM_LINE = en.like("stage.count.enough", { count: /\d[^\n:]*/ });

/** What a page states, by subject. It has no entry for what it does not know. */
type Claims = Record<string, unknown>;

function claimsOf(page: Page): Promise<{ isFromStatus: boolean; claims: Claims }> {
  return page.evaluate((quorumLine) => {
    const shown = window.zablabLive.lab.picture;
    const { ensemble, faults, servers = [], cuts = [] } = shown ?? {};
    const claims: Record<string, unknown> = {
      cuts: cuts.map(({ from, to }) => `${from} ${to}`).sort(),
      quorum: faults?.quorum,
      away: faults?.away,
      tolerated: faults?.tolerated,
      available: ensemble?.available,
      phase: ensemble?.phase,
      voters: [ensemble?.up, ensemble?.voters, ensemble?.quorum],
      committed: ensemble?.last_committed ?? undefined,
    };
    for (const { sid, up, paused, isUnknown, log, start } of servers) {
      // A server that finds no leader keeps changing its round, but not these.
      claims[`S${sid}`] = up && [up.role, up.phase, up.leader, up.epochs, up.serving];
      claims[`S${sid} is paused`] = paused;
      if (isUnknown) continue;
      const entries = [...(start?.older ?? []), ...log].filter(({ state }) => state !== "snapshot");
      if (entries.length > 0) claims[`S${sid} ends at`] = entries.at(-1)?.zxid;
      for (const { zxid, path, state } of entries) {
        const entry = `S${sid} ${JSON.stringify(zxid)}`;
        claims[entry] = path;
        if (state === "applied") claims[`${entry} is known to be committed`] = true;
      }
    }
    for (const [line] of document.body.innerText.matchAll(new RegExp(quorumLine, "g"))) {
      claims[line] = true;
    }
    return { isFromStatus: shown?.isFromStatus === true, claims };
  }, QUORUM_LINE.source);
}

const FAULTS: [actions: string[], leaders: number][] = [
  [["isolate leader"], 1],
  [["heal"], 1],
  [["pause leader"], 1],
  [["resume all"], 1],
  [["kill leader"], 1],
  [["kill leader"], 0],
  [["start all"], 1],
  [["isolate 1", "kill 2"], 0],
];

test("the status states nothing that the replay contradicts", async ({ lab }) => {
  const ensemble = await startEnsemble("--tick-time", "200ms");
  onTestFinished(() => ensemble.stop());
  const replay = await lab.open({ ...ensemble.live, calm: true });

  // This page never receives the recording, so it draws the status, as it does with `--no-record`.
  const status = await lab.open({ ...ensemble.live, calm: true });
  allowError(/live\/recording|ERR_ABORTED/);
  await status.page.route(/\/live\/recording/, () => undefined);
  await status.page.reload();
  await status.page.waitForFunction(() => "zablabLive" in window);

  async function contradictions(): Promise<string[]> {
    const [own, replayed] = await Promise.all([claimsOf(status.page), claimsOf(replay.page)]);
    if (!own.isFromStatus || replayed.isFromStatus) return ["the pages have the wrong sources"];
    const differs = ([subject, claim]: [string, unknown]): boolean =>
      claim !== undefined && JSON.stringify(claim) !== JSON.stringify(replayed.claims[subject]);
    return Object.entries(own.claims)
      .filter(differs)
      .map(([subject, claim]) => JSON.stringify([subject, claim, replayed.claims[subject]]));
  }

  async function countLeaders(): Promise<number> {
    const { servers, blocked } = await ensemble.status();
    const isIsolated = (id: number): boolean => blocked.filter(({ to }) => to === id).length > 1;
    return servers.filter(
      ({ id, stale, state }) =>
        !stale && state?.role === "Leading" && state.serving && !isIsolated(id),
    ).length;
  }

  await ensemble.cli("create", "/first");
  for (const [index, [actions, leaders]] of FAULTS.entries()) {
    for (const action of actions) await ensemble.perform(action);
    await expect.poll(countLeaders).toBe(leaders);
    if (leaders > 0 && index % 2 === 1) await ensemble.cli("create", `/after-${index}`);
    await expect.poll(contradictions, { message: actions.join(", ") }).toEqual([]);
  }

  // The replayed steps are earlier than the status, so the timeline does not show them beside it.
  expect(await status.page.getByRole("slider").count()).toBe(0);
  await picture(status.page, "live-from-status");
});
