// The diagram's labels never overlap, touch a lane or leave the window. Partitions and ranges.
import { beforeAll, describe, expect, test } from "vitest";

import { axisLabels } from "../src/stage/diagram/axis";
import { type Extent, isNear, isWithin, overlaps } from "../src/stage/diagram/box";
import { cutLabel, cutNames, enclosures, rails } from "../src/stage/diagram/partition-shapes";
import { type Label, LANE_CLEARANCE, placeLabels } from "../src/stage/diagram/label-placement";
import {
  CUT_BAR_HEIGHT,
  figureLayout,
  hostsOf,
  type LaneLayout,
  layoutLanes,
} from "../src/stage/diagram/layout";
import { messageTitle } from "../src/stage/diagram/names";
import { distanceTo, type Plot, plotOf, type Segment, xAt } from "../src/stage/diagram/plot";
import { DEFAULT_SCALES } from "../src/stage/diagram/zoom.svelte";
import { diagramRanges } from "../src/lab/export/diagram-ranges";
import { groupCuts } from "../src/engine/model/partition-periods";
import type { Lab } from "../src/engine/model/lab.svelte";
import { defined } from "./support/defined";
import { loadCore } from "./support/real";
import { labAfter, SERVING } from "./support/scripted";

beforeAll(loadCore);

/** The room for the lanes in layout units, at each window size and in the comparison. */
const ROOMS = [
  { name: "390×844", width: 280, height: 430, scale: DEFAULT_SCALES.dense },
  { name: "390×844 in a lesson", width: 280, height: 260, scale: DEFAULT_SCALES.tiny },
  { name: "1280×720", width: 760, height: 400, scale: DEFAULT_SCALES.dense },
  { name: "1280×720 side by side", width: 375, height: 250, scale: DEFAULT_SCALES.dense },
  { name: "1920×1080", width: 1080, height: 580, scale: DEFAULT_SCALES.normal },
];

type Drawn = { plot: Plot; labels: Label[]; layout: LaneLayout; view: Extent };

function draw(lab: Lab, layout: LaneLayout, left: number, width: number, scale: number): Drawn {
  const { record, story } = defined(lab.recording);
  const window = { from: left, to: left + width / scale, origin: left, scale };
  const plot = plotOf({ record, times: story }, layout, {
    ...window,
    heartbeats: false,
    filter: () => true,
  });
  const view = { left: 0, right: width };
  return { plot, layout, view, labels: placeLabels(plot, layout, { bounds: view, rank: () => 2 }) };
}

function defectsOf({ plot, labels, layout, view }: Drawn): string[] {
  const marks = [...plot.disks, ...plot.milestones];
  return labels.flatMap(({ segment, center, box }, index) => {
    const [x, ends] = [xAt(segment, center.y), [segment.from.y, segment.to.y]];
    const checks = {
      "is clipped": !isWithin(box, view) || box.top < CUT_BAR_HEIGHT || box.bottom > layout.height,
      "lies on a lane": [...layout.lanes.values()].some(
        (y) => box.top < y + LANE_CLEARANCE - 1e-6 && box.bottom > y - LANE_CLEARANCE + 1e-6,
      ),
      "is off its arrow":
        x < box.left ||
        x > box.right ||
        center.y < Math.min(...ends) ||
        center.y > Math.max(...ends),
      "is centered on another message": plot.segments.some(
        (other) =>
          other.arrow.flight.kind !== segment.arrow.flight.kind &&
          (other.from.y - center.y) * (other.to.y - center.y) < 0 &&
          Math.abs(xAt(other, center.y) - center.x) < (box.right - box.left) / 2 &&
          xAt(other, center.y) !== x &&
          !other.arrow.blocked &&
          distanceTo(other, center) < distanceTo(segment, center),
      ),
      "covers a label": labels.slice(0, index).some((other) => overlaps(box, other.box)),
      "covers a mark": marks.some((mark) => overlaps(box, mark.box)),
    };
    return Object.entries(checks).flatMap(([defect, found]) =>
      found ? `${messageTitle(segment.arrow.flight)} ${defect}` : [],
    );
  });
}

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])(
  "the labels of %i servers have no defects",
  async (count) => {
    const lab = await labAfter(
      `given servers ${count}`,
      "given delay 10ms",
      "start all",
      `run until all(s in 1..${count}: serving(s)) within 20s`,
      "c1: connect 1",
      "run for 1s",
      'c1: create /a/long/path/to/a/znode "x"',
      "run for 1s",
      `crash ${count}`,
      "run for 400ms",
    );
    const { record, story } = defined(lab.recording);
    for (const { name, width, height, scale } of ROOMS) {
      const layout = layoutLanes(hostsOf(record), height);
      let labeled = 0;
      // Twelve windows cover the election, the synchronization, the write and the failover.
      for (let part = 0; part < 12; part += 1) {
        const left = (lab.duration * part) / 12;
        const drawn = draw(lab, layout, left, width, scale);
        expect(defectsOf(drawn), name).toEqual([]);
        labeled += drawn.labels.length;
        const xOf = (time: number): number => (time - left) * scale;
        const axis = axisLabels(drawn.plot.moments, story.folds(lab.duration), null, xOf);
        const collisions = axis.filter((a, index) =>
          axis.slice(0, index).some((b) => isNear(a.box, b.box)),
        );
        expect(collisions, name).toEqual([]);
      }
      expect(labeled, name).toBeGreaterThan(count);
    }
  },
);

test("labels that scroll into view have no defects, and leave the others in place", async () => {
  const lab = await labAfter(
    "given servers 5",
    "given delay 10ms",
    "start all",
    "c1: connect 1",
    "run for 2s",
    "c1: create /a sequential times 3",
    "run for 1s",
  );
  const { record, story } = defined(lab.recording);
  const layout = layoutLanes(hostsOf(record), 580);
  const scale = DEFAULT_SCALES.normal;
  const view = { left: -Infinity, right: Infinity };
  const settled = new WeakMap<Segment, Label | null>();
  const drawFrom = (from: number, previous?: Plot): Drawn => {
    const range = { from, to: from + 2_000 / scale, origin: 0, scale };
    const window = { ...range, heartbeats: false, filter: () => true };
    const plot = plotOf({ record, times: story }, layout, window, previous);
    const labels = placeLabels(plot, layout, { bounds: view, rank: () => 2, settled });
    return { plot, layout, view, labels };
  };

  let before = drawFrom(0);
  const seen = new Set(before.labels);
  for (let left = 400; left < lab.duration * scale; left += 400) {
    const now = drawFrom(left / scale, before.plot);
    expect(defectsOf(now)).toEqual([]);

    const staying = before.labels.filter(
      ({ segment }) => segment.from.x > left && segment.to.x < left + 1_000,
    );
    for (const label of staying) expect(now.labels).toContain(label);
    for (const label of now.labels) seen.add(label);
    before = now;
  }
  expect([...seen].some(({ center }) => center.x > 2_000)).toBe(true);
});

describe("an image of the diagram", () => {
  function names(lab: Lab): string[] {
    const { record, story } = defined(lab.recording);
    const from = story.at(Number(diagramRanges(lab).preferred));
    const { layout, left, width, scale } = figureLayout(hostsOf(record), from, lab.storyNow);
    const drawn = draw(lab, layout, left, width, scale);
    expect(defectsOf(drawn)).toEqual([]);
    return drawn.labels
      .filter(({ segment, form }) => segment.arrow.from >= from && form === "full")
      .map(({ segment }) => segment.arrow.flight.kind);
  }
  const WRITE = ["given delay 10ms", ...SERVING, "run for 1s", 'c1: create /a "x"'];

  test("names every message of the last write, from the request to the reply", async () => {
    const lab = await labAfter(...WRITE, "run for 100ms", 'c1: set /a "y"', "run for 100ms");
    expect(names(lab).join(" ")).toBe("set REQUEST PROPOSAL PROPOSAL ACK ACK COMMIT COMMIT reply");
    expect(diagramRanges(lab).options.map(({ label }) => label.replace(/ \(.*/, ""))).toEqual([
      "From “C1 setData /a”",
      "From “C1 create /a”",
      "From “C1 connect”",
      "From the start of the run to this step",
    ]);
  });

  test("begins at a fault, unless that interrupts a request", async () => {
    const start = async (wait: string): Promise<string | undefined> => {
      const lab = await labAfter(...WRITE, `run for ${wait}`, "crash 3", "run for 5ms");
      const { options, preferred } = diagramRanges(lab);
      return options.find(({ value }) => value === preferred)?.label;
    };
    expect(await start("25ms")).toMatch(/^From “C1 create/);
    expect(await start("200ms")).toMatch(/^From “crash S3”/);
  });
});

describe("blocked links", () => {
  const nameOf = (host: string): string => host.toUpperCase();

  test("are drawn and named in every window while they last", async () => {
    const lab = await labAfter(
      "given servers 5",
      "start all",
      "run for 2s",
      "partition 3,4 from 1,2,5",
      "run for 40s",
      "heal",
      "run for 5s",
    );
    const { record, story } = defined(lab.recording);
    const [begin = 0, end = 0] = lab.actions
      .slice(1)
      .filter(({ line }) => /^(partition|heal)/.test(line))
      .map(({ position }) => story.at(position));
    const layout = layoutLanes(hostsOf(record), 400);
    const { plot, view } = draw(lab, layout, (begin + end) / 2, 240, 0.24);
    expect(plot.cuts).toMatchObject([{ left: 0, right: 240, links: [] }]);
    const [period] = plot.cuts;
    const label = cutLabel(cutNames(defined(period), nameOf), defined(period), view);
    expect(label?.text).toBe("Partition: S1, S2, S5 | S3, S4");
    const enclosed = [...layout.lanes].filter(([, y]) =>
      enclosures(defined(period), layout).some(({ top, bottom }) => top < y && y < bottom),
    );
    expect(enclosed.map(([host]) => host)).toEqual(["s3", "s4"]);
    expect(draw(lab, layout, end + 1, 240, 0.24).plot.cuts).toEqual([]);
    expect(draw(lab, layout, 0, 240, 0.24).plot.cuts).toEqual([]);
  });

  test.each([
    ["s1>s3 s3>s1", "Blocked: S1–S3", 2],
    ["s2>c1", "Blocked: S2→C1", 2],
    ["s1>s2 s1>s3", "Blocked: S1→S2, S1→S3", 3],
    ["s1>s2 s2>s1 s1>s3 s3>s1 s2>s3", "Partition: S2, S3 | S1 · Blocked: S2→S3", 2],
  ])("are a partition only if no link joins the sides: %s", (text, name, marks) => {
    const directions = text
      .split(" ")
      .map((link) => ({ from: link.slice(0, 2), to: link.slice(3) }));
    const cuts = groupCuts(directions, ["s1", "s2", "s3"]);
    expect(cutNames(cuts, nameOf)[0]).toBe(name);
    expect(rails(cuts, layoutLanes(["s1", "s2", "s3", "c1"], 400))).toHaveLength(marks);
  });
});
