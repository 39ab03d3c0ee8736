// What the page makes of the status of `zablab watch`.
import { beforeAll, expect, test } from "vitest";

import { t } from "../../src/i18n/t.svelte";
import { actionsFor } from "../../src/lab/actions/available-actions";
import { watchedPicture } from "../../src/real/live/watch/picture";
import { simulationScript } from "../../src/real/live/watch/simulation";
import type { Member, Watched, WatchedServer } from "../../src/real/live/watch/watched-types";
import { linesOf } from "../../src/real/live/watch/wording";
import { explain } from "../../src/stage/tooltips/texts";
import { played } from "../support/played";
import { loadCore } from "../support/real";

function server(id: number, state: WatchedServer["state"], more = {}): WatchedServer {
  const unknown = { problem: null, zxid: null, epoch: null, lag: null, version: null };
  const counts = { znodes: null, connections: null, outstanding: null };
  return { address: `zoo${id}:2181`, id, observer: false, state, ...unknown, ...counts, ...more };
}

const member = (id: number, more = {}): Member => {
  return {
    id,
    host: `zoo${id}`,
    observer: false,
    group: null,
    weight: null,
    listed: true,
    ...more,
  };
};

const WATCHED: Watched = {
  source: "watch",
  allowsWrites: false,
  leader: "zoo10:2181",
  epoch: 5,
  quorum: { verdict: "serves", serving: 2, voters: 3 },
  servers: [
    server(10, "leader", { zxid: "0x500000002", epoch: 5 }),
    server(20, "follower", { zxid: "0x400000009" }),
    server(30, "silent"),
    server(40, "observer", { zxid: "0x500000002", epoch: 5, observer: true }),
  ],
  members: [member(10), member(20), member(30), member(40, { observer: true })],
  timeouts: null,
  loginError: null,
  timeline: { since: 0, initial: [], dropped: 0, changes: [] },
};

beforeAll(loadCore);

test("the picture links a learner only by its epoch, and claims no cause of a silence", () => {
  const picture = watchedPicture(WATCHED);
  expect(picture.servers.map(({ up }) => up?.leader)).toEqual([null, null, undefined, 10]);
  expect(picture.servers.some(({ paused }) => paused)).toBe(false);
  expect(explain("host", "s30", { picture, path: null })?.text).toBe(t("watch.explain.silent"));
  expect(actionsFor({ kind: "server", sid: 10 }, picture)).toEqual({ primary: [], more: [] });
});

test("servers without an id, or with the same one, each get a piece", () => {
  const ids = [1, 1, null, null];
  const servers = WATCHED.servers.map((one, index) => ({ ...one, id: ids[index] ?? null }));
  const sids = watchedPicture({ ...WATCHED, servers }).servers.map(({ sid }) => sid);
  expect(new Set(sids).size).toBe(4);
});

test("the transcript rounds a failover up, and says that a server stopped only if it had answered", () => {
  const [leading, silent] = [
    { state: "leader", epoch: 4 },
    { state: "silent", epoch: null },
  ] as const;
  const change = { server: 2, at: 0, succeeds: null };
  const succeeds = { server: 2, epoch: 4, withinMs: 1101 };
  const changes: Watched["timeline"]["changes"] = [
    { ...change, from: leading, to: silent },
    { ...change, from: silent, to: { state: "refused", epoch: null } },
    { ...change, server: 0, from: silent, to: { state: "leader", epoch: 5 }, succeeds },
  ];
  const lines = linesOf({ ...WATCHED, timeline: { ...WATCHED.timeline, changes } });

  const failover = { epoch: "5", seconds: "1.2", previous: "S30", previousEpoch: "4" };
  expect(lines.map(({ text }) => text)).toEqual([
    t("watch.line.stopped", { server: "S30", cause: t("watch.state.silent") }),
    t("watch.line.noAnswer", { server: "S30", cause: t("watch.state.refused") }),
    t("watch.line.successor", { server: "S10", ...failover }),
  ]);
});

const TIMEOUTS = {
  tickMs: 500,
  initLimit: 20,
  syncLimit: 3,
  minSessionTimeoutMs: 1000,
  maxSessionTimeoutMs: 10_000,
};
const WEIGHTED = [10, 20, 30].map((id) => member(id, { group: 1, weight: id === 20 ? 3 : 1 }));

test.each<[string, Partial<Watched>, string[]]>([
  ["members", { timeouts: TIMEOUTS }, ["Leading", "Following", "Following", "Observing"]],
  ["weights", { members: WEIGHTED }, ["Leading", "Following", "Following"]],
  [
    "addresses",
    { members: null, leader: "zoo20:2181" },
    ["Following", "Leading", "Following", "Observing"],
  ],
  [
    "a standalone server",
    { members: null, leader: null, servers: [server(1, "standalone")] },
    ["Leading"],
  ],
])("the simulation has the same roles, from %s", async (_, changes, roles) => {
  const { pictures } = await played(simulationScript({ ...WATCHED, ...changes }));
  expect(pictures.at(-1)?.servers.map(({ up }) => up?.role)).toEqual(roles);
  expect(pictures.at(-1)?.broken).toEqual([]);
});
