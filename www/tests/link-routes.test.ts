// Links must avoid other hosts and their labels in every layout, whichever hosts are connected.
import { expect, test } from "vitest";

import { SERVERS_MAX } from "../src/engine/model/setups/presets";
import { layOut, type LayoutInput } from "../src/stage/ensemble/layout";
import { siteSupport } from "../src/stage/ensemble/sites";
import { COLOR_BUTTONS } from "../src/stage/ensemble/sizes";
import { hiddenLinks, possibleRouteDefects } from "./support/link-defects";
import { thinned } from "./support/part";
import { LAB_STAGES, STAGES } from "./support/stage-defects";

type Hosts = Pick<LayoutInput, "paxos" | "sites"> & { count: number };

/** Besides the usual windows: a small phone, an embed, a lesson, the lab, and a 4:3 projector. */
const SIZES: Omit<LayoutInput, "servers" | "clients" | "paxos">[] = [
  ...Object.values(STAGES),
  { width: 302, height: 300, corners: [0, 0], present: false },
  { width: 620, height: 280, corners: [0, 0], present: false },
  LAB_STAGES["1366x768"],
  { ...LAB_STAGES["390x844"], corners: [56, 88], buttons: COLOR_BUTTONS.touch },
  { width: 768, height: 310, corners: [0, 0], present: false },
];

/** More clients can fill a small stage, and leave no way between them. */
const UNCROWDED_CLIENTS = 4;

function defectsOf({ count, ...hosts }: Hosts, clientCounts: number[], sizes = SIZES): string[] {
  const servers = Array.from({ length: count }, (_, index) => `s${index + 1}`);
  return thinned(sizes, 4).flatMap((size) =>
    clientCounts.flatMap((length) => {
      const clients = Array.from({ length }, (_, index) => ({
        host: `c${index + 1}`,
        home: servers[index % count] ?? null,
      }));
      const input = { ...hosts, ...size, servers, clients };
      const layout = layOut(input, siteSupport);
      const defects = layout ? possibleRouteDefects(layout) : ["no layout"];
      if (layout && length <= UNCROWDED_CLIENTS) defects.push(...hiddenLinks(layout));
      return defects.map((defect) => `${size.width}x${size.height}, ${length} clients: ${defect}`);
    }),
  );
}

const COUNTS = Array.from({ length: SERVERS_MAX }, (_, index) => index + 1);

test.each(COUNTS)("links avoid other hosts among %i servers", (count) => {
  // A large ring is slow to lay out, so the large ensembles share the sizes among them.
  const sizes = SIZES.filter((_, index) => count < 6 || index % 4 === count % 4);
  expect(defectsOf({ count, paxos: null }, [1, 4, 8], sizes)).toEqual([]);
});

test.each([[[2, 1]], [[1, 1, 1]], [[2, 2, 1]], [[5]], [[3, 3, 3]], [[1, 1, 1, 1, 1]]])(
  "links avoid other hosts in sites of sizes %j",
  (sites) => {
    const count = sites.reduce((sum, size) => sum + size);
    expect(defectsOf({ count, paxos: null, sites }, [2])).toEqual([]);
  },
);

test.each([[[2, 3]], [[2, 3, 1]], [[3, 5, 2]]])(
  "links avoid other Paxos processes in groups of sizes %j",
  (groups) => {
    const count = groups.reduce((sum, size) => sum + size);
    expect(defectsOf({ count, paxos: { groups, peers: false } }, [0])).toEqual([]);
  },
);
