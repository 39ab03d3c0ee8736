import { expect, test } from "vitest";

import { EXAMPLE_NAMES, EXAMPLES } from "../../src/app/example-runs";
import { Launcher } from "../../src/app/launcher.svelte";
import { TEMPLATES } from "../../src/lab/editor/templates";
import { bugSetup } from "../../src/engine/model/setups/bug-setups";
import { Lab } from "../../src/engine/model/lab.svelte";
import {
  actionsOf,
  DEFAULT,
  ELECTIONS,
  ensembleSetup,
  SCRIPT_HEADER,
  scriptOf,
  SERVERS_MAX,
} from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";

function newLab(): { lab: Lab; launcher: Launcher } {
  const lab = new Lab(realPort());
  lab.player.configure({ reducedMotion: true });
  return { lab, launcher: new Launcher(lab, false) };
}

test("the options become a script", () => {
  expect(scriptOf({ ...DEFAULT, servers: 5, observer: true, clients: 2 })).toBe(
    `${SCRIPT_HEADER}\ngiven servers 5\ngiven observers 5\ngiven seed 1\ngiven delay 10ms\ngiven fsync-time 1ms\ngiven clients c1 c2\n`,
  );
  expect(scriptOf({ ...DEFAULT, reconfig: true, election: 0, clients: 0 })).toBe(
    `${SCRIPT_HEADER}\ngiven servers 3\ngiven election-alg 0\ngiven reconfig on\ngiven skip-acl on\ngiven seed 1\ngiven delay 10ms\ngiven fsync-time 1ms\n`,
  );
});

// A Rust test checks that the header selects the server's revision.
test("every new run uses the revision of the server, and its link records it", async () => {
  const { lab } = newLab();
  const setups = [ensembleSetup(), bugSetup("M01"), ...Object.values(EXAMPLES), ...TEMPLATES];
  for (const { script } of setups) {
    expect(await lab.opener.openPlayed(script)).toBe(true);
    const link = await lab.queries.exportAs("zlab");
    expect(await lab.opener.openLink(link?.text ?? "")).toBe(true);
    const exported = (await lab.queries.exportAs("script"))?.text;
    expect(exported?.split("\n")[0]).toBe(SCRIPT_HEADER);
    expect(exported).not.toContain("given revision");
  }
});

test("the preset decides which servers start, and each client tries all servers", () => {
  expect(actionsOf({ ...DEFAULT, preset: "late", clients: 2 })).toEqual([
    "start 1..2",
    "c1: connect 1,2,3",
    "c2: connect 2,3,1",
  ]);
  expect(actionsOf({ ...DEFAULT, preset: "down" })).toEqual([]);
});

test.each([
  ...ELECTIONS.map((election) => ({ election, servers: 3, reconfig: true })),
  ...[1, 2, SERVERS_MAX].map((servers) => ({ servers })),
])("a running ensemble has a leader and a connected client: %o", async (options) => {
  const { lab, launcher } = newLab();
  await launcher.start({ ...ensembleSetup(options), prepare: [] });
  expect(lab.picture?.ensemble).toMatchObject({ leader: options.servers, available: true });
  expect(lab.picture?.clients[0]?.state).toBe("Connected");
});

test.each(EXAMPLE_NAMES)("the example %s runs without an error", async (name) => {
  const { lab, launcher } = newLab();
  await launcher.startExample(name);
  await lab.player.runUntilQuiet();
  expect(lab.problem).toBeNull();
  const clients = lab.picture?.clients ?? [];
  if (name === "write") expect(clients[0]?.done).toMatchObject([{ op: "create", result: "OK" }]);
  if (name === "lock") expect(clients.map(({ claims }) => claims.length)).toEqual([1, 1]);
});
