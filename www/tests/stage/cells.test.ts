// In every layout, the cells are apart and on the stage, and links avoid other hosts and all text.
import { expect, test } from "vitest";

import { SERVERS_MAX } from "../../src/engine/model/setups/presets";
import type { Host, ServerFrame } from "../../src/engine/types";
import { placeControls } from "../../src/stage/ensemble/control-placement";
import {
  centered,
  centerOf,
  fitsIn,
  lengthInside,
  segmentsOf,
  union,
} from "../../src/stage/ensemble/geometry";
import { cellOf, hasCards, type Layout, layOut } from "../../src/stage/ensemble/layout";
import { areasOf } from "../../src/stage/ensemble/layout/cell";
import { COLOR_BUTTONS } from "../../src/stage/ensemble/layout/sizes";
import {
  type Arrangement,
  ARRANGEMENTS,
  type LayoutInput,
  type Seat,
} from "../../src/stage/ensemble/layout/types";
import { trackBetween } from "../../src/stage/ensemble/link-routes";
import { voteArrows } from "../../src/stage/ensemble/vote-arrows";
import { defined } from "../support/defined";
import { hiddenLinks, linksBehindCaptions, possibleRouteDefects } from "../support/link-defects";
import { overlap } from "../support/overlap";
import { sweepOf, thinned } from "../support/part";
import { LAB_STAGES, LOW_PHONE_STAGE, STAGES } from "../support/stage-defects";

type Stage = Pick<LayoutInput, "width" | "height" | "corners" | "present" | "buttons">;

/** Besides the usual windows: a small phone, an embed, the lab, and a 4:3 projector. */
const SIZES: Stage[] = [
  ...Object.values(STAGES),
  { width: 302, height: 300, corners: [0, 0], present: false },
  { width: 620, height: 280, corners: [0, 0], present: false },
  LAB_STAGES["1366x768"],
  { ...LAB_STAGES["390x844"], corners: [56, 88], buttons: COLOR_BUTTONS.touch },
  { width: 768, height: 310, corners: [0, 0], present: false },
];

/** `groups` has the number of servers on each side, or in each site. */
function seatsFor(groups: number[], clients: number, kind: "side" | "site" = "side"): Seat[] {
  const servers = groups
    .flatMap((size, group) => Array.from({ length: size }, () => group))
    .map((group, index) => ({
      host: `s${index + 1}`,
      isClient: false,
      side: kind === "side" ? group : 0,
      site: kind === "site" ? group : null,
      home: null,
      hasColumn: true,
    }));
  const others = Array.from({ length: clients }, (_, index) => ({
    host: `c${index + 1}`,
    isClient: true,
    side: null,
    site: null,
    home: `s${(index % servers.length) + 1}`,
    hasColumn: false,
  }));
  const half = Math.ceil(clients / 2);
  return [...others.slice(0, half), ...servers, ...others.slice(half)];
}

function layoutOf(seats: Seat[], stage: Stage, arrangement: Arrangement, others: Seat[][] = []) {
  const column = arrangement === "line-up" ? "log" : null;
  const input = {
    ...stage,
    arrangement,
    seats,
    otherSeats: others,
    column,
    countLines: 1,
  } as const;
  return defined(layOut(input));
}

/** The least sizes of a target for a finger, and of any target (WCAG 2.5.5 and 2.5.8). */
const [FINGER_PX, TARGET_PX] = [44, 24];
/** The share of a piece's size that its disc takes. */
const DISC_SHARE = 0.9;

const discOf = ({ metrics, zoom }: Layout): number => DISC_SHARE * metrics.piece * zoom;

function cellDefects(layout: Layout): string[] {
  const cells = [...layout.servers, ...layout.clients];
  const captions = [...layout.islands, ...layout.sites].map(({ caption }) => caption);
  return cells.flatMap(([host, cell], index) => {
    const own = areasOf(cell);
    const others = cells.slice(index + 1).flatMap(([, other]) => areasOf(other));
    const taken = [...others, ...captions, ...layout.reserved];
    const otherIslands = layout.islands.filter(({ hosts }) => !hosts.includes(host));
    const foreign = layout.islands.length > 1 ? otherIslands.map(({ box }) => box) : [];
    return [
      own.some((box) => !fitsIn(box, layout)) && `${host} is clipped`,
      own.some((box) => taken.some((other) => overlap(box, other, 0.01))) && `${host} overlaps`,
      own.some((box) => foreign.some((other) => overlap(box, other))) && `${host} is on an island`,
    ].filter((defect) => defect !== false);
  });
}

function defectsOf(seats: Seat[], checksText: boolean): string[] {
  return SIZES.flatMap((stage) =>
    ARRANGEMENTS.flatMap((arrangement) => {
      const layout = layoutOf(seats, stage, arrangement);
      const defects = cellDefects(layout);
      if (checksText) defects.push(...possibleRouteDefects(layout), ...hiddenLinks(layout));
      return defects.map((defect) => `${stage.width}x${stage.height} ${arrangement}: ${defect}`);
    }),
  );
}

const COUNTS = Array.from({ length: SERVERS_MAX }, (_, index) => index + 1);

const CLIENT_COUNTS = sweepOf({ short: [2, 8], whole: [0, 1, 2, 4, 8] });

test.each(thinned(COUNTS, 3))("%i servers and their clients have room", (count) => {
  for (const clients of CLIENT_COUNTS) {
    const defects = defectsOf(seatsFor([count], clients), count <= 5 && clients <= 2);
    expect.soft(defects, `${clients} clients`).toEqual([]);
  }
});

test.each(
  thinned([[[2, 1]], [[1, 1, 1]], [[2, 2, 1]], [[3, 2]], [[3, 3, 3]], [[1, 1, 1, 1, 1]]], 3),
)("islands and sites of sizes %j have room", (groups) => {
  expect(defectsOf(seatsFor(groups, 2), false)).toEqual([]);
  expect(defectsOf(seatsFor(groups, 2, "site"), false)).toEqual([]);
});

test.each([[[2, 1]], [[1, 2]], [[1, 1, 1]], [[3, 2]], [[4, 1]], [[2, 2, 1]]])(
  "with islands of sizes %j, no link of a client passes behind text",
  (groups) => {
    const defects = [...SIZES, LOW_PHONE_STAGE].flatMap((stage) =>
      ARRANGEMENTS.flatMap((arrangement) => {
        const layout = layoutOf(seatsFor(groups, 2), stage, arrangement);
        const links = [...layout.clients.keys()].flatMap((client) =>
          [...layout.servers.keys()].map((server): [Host, Host] => [client, server]),
        );
        const defects = [...hiddenLinks(layout, links), ...linksBehindCaptions(layout, links)];
        return defects.map((defect) => `${stage.width}x${stage.height} ${layout.shape}: ${defect}`);
      }),
    );
    expect(defects).toEqual([]);
  },
);

const LOW_PHONE: Stage = { ...STAGES["390x844"], height: 232 };

function paxosSeats(counts: Record<"acceptor" | "proposer" | "learner", number>): Seat[] {
  const roles = (["acceptor", "proposer", "learner"] as const).flatMap((role) =>
    Array.from({ length: counts[role] }, () => role),
  );
  return seatsFor([roles.length], 0).map((seat, index) => ({
    ...seat,
    hasColumn: roles[index] === "acceptor",
    paxosRole: roles[index],
  }));
}

test.for([
  { acceptor: 3, proposer: 1, learner: 1 },
  { acceptor: 3, proposer: 2, learner: 1 },
  { acceptor: 3, proposer: 4, learner: 0 },
  { acceptor: 5, proposer: 3, learner: 2 },
  { acceptor: 7, proposer: 2, learner: 0 },
  { acceptor: 7, proposer: 3, learner: 1 },
])("Paxos with %j has room, and straight links to its cards", (counts) => {
  const input = { seats: paxosSeats(counts), otherSeats: [], countLines: 2 };
  const layoutAt = (stage: Stage): Layout =>
    defined(layOut({ ...stage, ...input, arrangement: "ring", column: "acceptor" }));
  expect(layoutAt(STAGES["1280x720"]).shape).toBe("paxos");
  expect(layoutAt(STAGES["390x844"]).shape).toBe("paxos-turned");

  for (const layout of [...SIZES, LOW_PHONE].map(layoutAt).filter(hasCards)) {
    const hosts = [...layout.servers.keys()];
    const acceptors = hosts.filter((host) => layout.servers.get(host)?.card);
    const links = hosts
      .filter((host) => !acceptors.includes(host))
      .flatMap((host) => acceptors.map((acceptor): [Host, Host] => [host, acceptor]));
    const defects = [...cellDefects(layout), ...hiddenLinks(layout, links)];
    expect.soft(defects, `${layout.shape} at ${layout.width}`).toEqual([]);
    expect(links.filter(([a, b]) => trackBetween(layout, a, b)?.points.length !== 2)).toEqual([]);
  }
});

test("a client of an outer server stands outside of that server's arcs", () => {
  const seats = seatsFor([5], 2).map((seat) =>
    seat.host === "c2" ? { ...seat, home: "s5" } : seat,
  );
  const layout = layoutOf(seats, STAGES["1920x1080"], "line-up");
  const xOf = (host: Host): number => defined(cellOf(layout, host)).anchor.x;
  expect(xOf("c1")).toBeLessThan(xOf("s1"));
  expect(xOf("c2")).toBeGreaterThan(xOf("s5"));
});

test("one server stands in the middle, between its two clients", () => {
  const layout = layoutOf(seatsFor([1], 2), STAGES["1280x720"], "ring");
  const [first, second] = [...layout.clients.values()].map(({ anchor }) => anchor);
  const { anchor } = defined(layout.servers.get("s1"));
  expect(anchor.x).toBeCloseTo(layout.width / 2, -0.5);
  expect([first?.y, second?.y]).toEqual([anchor.y, anchor.y]);
  expect(anchor.x - defined(first).x).toBe(defined(second).x - anchor.x);
});

test.each(ARRANGEMENTS)("a partition opens a gap in the %s, and keeps the sizes", (arrangement) => {
  const [whole, split] = [seatsFor([5], 2), seatsFor([3, 2], 2)];
  const before = layoutOf(whole, STAGES["1280x720"], arrangement, [split]);
  const after = layoutOf(split, STAGES["1280x720"], arrangement, [split]);
  expect([after.shape, after.metrics, after.zoom]).toEqual([
    before.shape,
    before.metrics,
    before.zoom,
  ]);

  const pieces = union([...before.servers.values()].map(({ zone }) => zone));
  expect(Math.abs(centerOf(pieces).x - before.width / 2)).toBeLessThan(before.metrics.piece / 2);
});

test.for([
  { name: "1280 by 720", width: 1252, height: 312, least: FINGER_PX },
  { name: "1366 by 650", width: 1338, height: 235, least: TARGET_PX },
])("free play in a window of $name leaves room for a server's actions", (window) => {
  const { width, height, least } = window;
  const stage = { ...LAB_STAGES["1366x768"], width, height, buttons: COLOR_BUTTONS.mouse };
  const input = { seats: seatsFor([3], 1), otherSeats: [], column: null, countLines: 0 };
  const layout = defined(layOut({ ...stage, ...input, arrangement: "ring" }));
  expect(discOf(layout)).toBeGreaterThanOrEqual(least);
  expect(cellDefects(layout)).toEqual([]);

  const zones = [...layout.servers.values()].map(({ zone }) => zone);
  for (const zone of zones) {
    const actions = placeControls(zone, { width: 112, height: 128 }, { layout, links: [] });
    expect(zones.filter((other) => overlap(other, actions))).toEqual([]);
  }
});

/** On a laptop, the servers are the main thing on the stage. */
const LARGE_PX = LAB_STAGES["1366x768"].height / 8;
const TALL_PHONE_STAGE = { ...LOW_PHONE_STAGE, height: 410 };
const ABOVE_EVIDENCE = { ...LOW_PHONE_STAGE, height: 298 };

test.for([
  { name: "a laptop", stage: LAB_STAGES["1366x768"], servers: 5, clients: 1, least: LARGE_PX },
  { name: "a laptop", stage: LAB_STAGES["1366x768"], servers: 5, clients: 2, least: LARGE_PX },
  { name: "a low phone", stage: LOW_PHONE_STAGE, servers: 3, clients: 1, least: FINGER_PX },
  { name: "a low phone", stage: LOW_PHONE_STAGE, servers: 4, clients: 1, least: FINGER_PX },
  { name: "a low phone", stage: LOW_PHONE_STAGE, servers: 5, clients: 1, least: FINGER_PX },
  { name: "an open band", stage: ABOVE_EVIDENCE, servers: 5, clients: 1, least: TARGET_PX },
  { name: "a tall phone", stage: TALL_PHONE_STAGE, servers: 3, clients: 2, least: FINGER_PX },
  { name: "a tall phone", stage: TALL_PHONE_STAGE, servers: 5, clients: 2, least: FINGER_PX },
])(
  "with $name, $servers servers with $clients clients are a ring of pieces of at least $least px",
  ({ stage, servers, clients, least }) => {
    const input = { seats: seatsFor([servers], clients), otherSeats: [], column: null };
    const layout = defined(layOut({ ...stage, ...input, countLines: 0 }));
    expect(layout.shape).toBe("ring");
    expect(discOf(layout)).toBeGreaterThanOrEqual(least);
    expect(layout.metrics.font * layout.zoom).toBeGreaterThanOrEqual(12);
    expect(layout.clients.get("c1")?.buttons).toMatchObject(stage.buttons);
    expect([
      ...cellDefects(layout),
      ...possibleRouteDefects(layout),
      ...hiddenLinks(layout),
    ]).toEqual([]);
  },
);

test.for([[[2, 1]], [[1, 2]], [[4, 1]], [[1, 4]], [[3, 2]], [[2, 3]]])(
  "the islands %j are a ring, and no link passes behind the colors",
  ([sides = []]) => {
    const aboveLongCaption = { ...LOW_PHONE_STAGE, height: 310 };
    for (const stage of [
      aboveLongCaption,
      LOW_PHONE_STAGE,
      TALL_PHONE_STAGE,
      LAB_STAGES["1366x768"],
    ]) {
      const input = { seats: seatsFor(sides, 1), otherSeats: [], column: null, isCalm: true };
      const layout = defined(layOut({ ...stage, ...input, arrangement: "ring", countLines: 0 }));
      const buttons = defined(layout.clients.get("c1")?.buttons);
      const hidden = [...layout.servers.keys()].filter((host) =>
        segmentsOf(defined(trackBetween(layout, "c1", host)).points).some(
          ([from, to]) => lengthInside(from, to, buttons) > 0,
        ),
      );
      expect.soft([layout.shape, ...hidden, ...cellDefects(layout)]).toEqual(["ring"]);
    }
  },
);

test("five servers on a laptop take most of the stage's height", () => {
  const stage = LAB_STAGES["1366x768"];
  const input = { seats: seatsFor([5], 2), otherSeats: [], column: null, countLines: 0 };
  const { servers, height } = defined(layOut({ ...stage, ...input }));
  const pieces = union([...servers.values()].map(({ zone }) => zone));
  expect(pieces.height / height).toBeGreaterThan(0.85);
});

test("nine servers on a low phone use its whole height", () => {
  const input = { seats: seatsFor([9], 1), otherSeats: [], countLines: 1 };
  const layout = defined(layOut({ ...ABOVE_EVIDENCE, ...input, column: "log" }));
  const cells = union([...layout.servers.values(), ...layout.clients.values()].flatMap(areasOf));
  expect(cells.height / layout.height).toBeGreaterThan(0.85);
});

test.each([3, 4, 5])("with %i servers, a vote for oneself is drawn within the stage", (count) => {
  const servers = COUNTS.slice(0, count).map(
    (sid) => ({ sid, up: { role: "Looking", vote: { leader: sid } } }) as ServerFrame,
  );
  for (const stage of [...SIZES, LOW_PHONE_STAGE]) {
    for (const clients of [1, 2]) {
      const input = { seats: seatsFor([count], clients), otherSeats: [], column: null };
      const layout = defined(layOut({ ...stage, ...input, arrangement: "ring", countLines: 0 }));
      const clipped = voteArrows(layout, servers).filter(({ points, width }) =>
        points.some((point) => !fitsIn(centered(point, { width, height: width }), layout, -0.01)),
      );
      expect
        .soft(
          clipped.map(({ from }) => from),
          `${stage.width}x${stage.height}`,
        )
        .toEqual([]);
    }
  }
});

test("a wide line-up uses its spare width for larger text", () => {
  const fontAt = (width: number): number => {
    const stage = { ...STAGES["1280x720"], width, height: 460 };
    const { metrics, zoom } = layoutOf(seatsFor([3], 1), stage, "line-up");
    return metrics.font * zoom;
  };
  expect(fontAt(1340)).toBeGreaterThan(fontAt(524));
});

test("two clients at one end of a partitioned ring leave the servers large", () => {
  const split = seatsFor([2, 1], 2);
  const clients = split.filter(({ isClient }) => isClient);
  const seats = [...clients, ...split.filter(({ isClient }) => !isClient)];
  const stage = { ...LAB_STAGES["1366x768"], width: 1254, height: 647 };
  const layout = defined(layOut({ ...stage, seats, otherSeats: [], column: null, countLines: 0 }));
  expect(discOf(layout)).toBeGreaterThanOrEqual(LARGE_PX);
});
