// Finds overlapping, clipped and illegible parts of the stage.
import type { Frame } from "../../src/engine/types";
import {
  isGroup,
  isText,
  type Box,
  type Mark,
  type Point,
  type Size,
} from "../../src/stage/pieces/marks";
import { textWidth } from "../../src/stage/pieces/text";
import { isEqual } from "../../src/stage/ensemble/cache";
import { stepPanels, timerPanel } from "../../src/stage/ensemble/dock/arrange";
import { fitsIn, grown, lengthInside, moved, overlaps } from "../../src/stage/ensemble/geometry";
import { keyItem } from "../../src/stage/ensemble/legend-strip";
import { placeMessages } from "../../src/stage/ensemble/message-positions";
import { isStranded } from "../../src/stage/ensemble/message-requests";
import type { Item } from "../../src/stage/ensemble/scene-items";
import { buildScene, type SceneOptions } from "../../src/stage/ensemble/scene";
import { siteSupport } from "../../src/stage/ensemble/sites";
import { COLOR_BUTTONS } from "../../src/stage/ensemble/sizes";
import { statusOf } from "../../src/stage/ensemble/quorum-status";
import { hiddenLength } from "../../src/stage/ensemble/vote-arrows";
import type { Picture } from "../../src/engine/model/picture/picture";
import { needsTallStage } from "../../src/lab/band/size";
import { labelDefects, routeDefects } from "./link-defects";
import { keyPositions, momentAt, recordOf, type KeyMoment } from "./moments";

/** The sizes of a stage that has its logs and a dock, as in a lesson or an export, in sixteenths of a rem. */
export const STAGES = {
  "390x844": {
    width: 372,
    height: 444,
    corners: [0, 0],
    present: false,
    dock: { width: 352, height: 64 },
  },
  "1280x720": {
    width: 934,
    height: 492,
    corners: [322, 328],
    present: false,
    dock: { width: 279, height: 400 },
  },
  "1920x1080": {
    width: 1254,
    height: 672,
    corners: [322, 328],
    present: false,
    dock: { width: 279, height: 580 },
  },
  "1920x1080 presenting": {
    width: 896,
    height: 558,
    corners: [256, 0],
    present: true,
    dock: { width: 258, height: 500 },
  },
} satisfies Record<string, StageSize>;

const ABOVE_BAND = { omitsLogs: true, hidden: ["acks"], present: false } as const;
/** The sizes of the lab's stage. Free play has color buttons, and a scenario has its column. */
export const LAB_STAGES = {
  "390x844": { ...ABOVE_BAND, width: 372, height: 403, corners: [0, 88] },
  "1366x768 with a scenario": { ...ABOVE_BAND, width: 1004, height: 361, corners: [306, 242] },
  "1366x768": {
    ...ABOVE_BAND,
    width: 1340,
    height: 361,
    corners: [306, 242, 136],
    buttons: COLOR_BUTTONS.mouse,
  },
  "1920x1080 presenting": {
    ...ABOVE_BAND,
    width: 1200,
    height: 399,
    corners: [256, 0],
    present: true,
  },
} satisfies Record<string, StageSize>;

/** The stages that show a run: the lab's, and two of a lesson. */
const stagesFor = (picture: Picture): Record<string, StageSize> => ({
  ...LAB_STAGES,
  // The band is low, and the logs are on the stage.
  ...(needsTallStage(picture) && {
    "390x844": { ...STAGES["390x844"], height: 471, corners: [0, 88] },
  }),
  "390x844 in a lesson": STAGES["390x844"],
  "1280x720 in a lesson": STAGES["1280x720"],
});

export type StageSize = Omit<SceneOptions, "path"> & { dock?: Size };

type Text = { text: string; size: number; box: Box };

function addTexts(texts: Text[], marks: readonly Mark[], origin: Point): void {
  for (const mark of marks) {
    if (isGroup(mark)) {
      addTexts(texts, mark.marks, { x: origin.x + (mark.dx ?? 0), y: origin.y + (mark.dy ?? 0) });
    } else if (isText(mark) && mark.text) {
      const { text, size, anchor } = mark;
      const width = textWidth(text, mark);
      const x = mark.x - width * (anchor === "middle" ? 0.5 : anchor === "end" ? 1 : 0);
      const box = moved({ x, y: mark.y - 0.75 * size, width, height: 0.85 * size }, origin);
      const isRepeated = texts.some((other) => other.text === text && isEqual(other.box, box));
      if (!isRepeated) texts.push({ text, size, box });
    }
  }
}

/** The texts among marks. One that is drawn twice in the same place counts once. */
export function textsOf(marks: readonly Mark[], origin = { x: 0, y: 0 }): Text[] {
  const texts: Text[] = [];
  addTexts(texts, marks, origin);
  return texts;
}

const contains = (outer: Box, inner: Box): boolean =>
  fitsIn(moved(inner, { x: -outer.x, y: -outer.y }), outer);

type Part = Pick<Item, "key" | "origin" | "marks" | "boxes">;

function partDefects(
  parts: readonly Part[],
  area: Size,
  pixelsPerUnit: number,
  least: number,
): string[] {
  const defects: string[] = [];
  parts.forEach(({ key, origin, marks, boxes }, index) => {
    if (!boxes.every((box) => fitsIn(box, area, -0.01))) defects.push(`${key} is clipped`);
    for (const other of parts.slice(index + 1)) {
      const touching = boxes.some((box) => other.boxes.some((next) => overlaps(box, next)));
      if (touching) defects.push(`${key} overlaps ${other.key}`);
    }
    const texts = textsOf(marks, origin);
    texts.forEach(({ text, size, box }, at) => {
      if (!boxes.some((outer) => contains(grown(outer, 1), box)))
        defects.push(`"${text}" sticks out of ${key}`);
      if (size * pixelsPerUnit < least - 0.01) defects.push(`"${text}" of ${key} is too small`);
      const hidden = texts.slice(at + 1).find((other) => overlaps(box, other.box));
      if (hidden) defects.push(`"${text}" overlaps "${hidden.text}" in ${key}`);
    });
  });
  return defects;
}

/** The pointers among marks, as `withPointer` draws them. */
function pointersOf(marks: readonly Mark[], origin: Point): [Point, Point][] {
  return marks.flatMap((mark): [Point, Point][] => {
    if (isText(mark)) return [];
    const { x, y } = origin;
    if (isGroup(mark))
      return pointersOf(mark.marks, { x: x + (mark.dx ?? 0), y: y + (mark.dy ?? 0) });
    const ends =
      mark.stroke === "muted" && /^M([-\d.]+) ([-\d.]+)L([-\d.]+) ([-\d.]+)$/.exec(mark.d);
    if (!ends) return [];
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = ends.slice(1).map(Number);
    return [
      [
        { x: x + x1, y: y + y1 },
        { x: x + x2, y: y + y2 },
      ],
    ];
  });
}

/** Finds pointers that are drawn over a text. `parts` are in drawing order. */
export function pointerDefects(parts: readonly Part[]): string[] {
  return parts.flatMap(({ key, origin, marks }, index) =>
    pointersOf(marks, origin).flatMap(([from, to]) =>
      parts
        .slice(0, index)
        .flatMap((below) => textsOf(below.marks, below.origin))
        .filter(({ box }) => lengthInside(from, to, box) > 0)
        .map(({ text }) => `the pointer of ${key} strikes through "${text}"`),
    ),
  );
}

function dockDefects({ picture }: KeyMoment, { dock }: StageSize): string[] {
  if (!dock) return [];
  const { panels, rest } = stepPanels(picture, { ...dock, selection: null, hidden: [] });
  const parts = [...panels, timerPanel(picture, rest) ?? []]
    .flat()
    .map(({ key, origin, piece }) => ({
      key,
      origin,
      marks: piece.marks,
      boxes: [moved(piece.box, origin)],
    }));
  return partDefects(parts, dock, 1, 12);
}

export function stageDefects(moment: KeyMoment, stage: StageSize): string[] {
  const { picture, path } = moment;
  const scene = buildScene(picture, { ...stage, path, sites: siteSupport });
  if (!scene) return ["no layout"];
  const { layout, hosts, notes, arrows } = scene;
  const messages = placeMessages(scene, picture.flights, { selected: null });
  const corners = layout.reserved.filter((box) => box !== layout.key);
  const parts = [
    ...hosts,
    ...notes,
    { key: "a corner", origin: { x: 0, y: 0 }, marks: [], boxes: corners },
    keyItem(scene, messages, statusOf(picture, [], true), true),
    ...messages.map(({ message, piece, point, box }) => ({
      key: `${message.kind} ${message.id}`,
      origin: point,
      marks: piece.marks,
      boxes: [box],
    })),
  ];
  const defects = [
    ...partDefects(parts, layout, layout.zoom * (stage.present ? 1.6 : 1), stage.present ? 20 : 12),
    ...pointerDefects(parts),
    ...dockDefects(moment, stage),
    ...routeDefects(scene),
    ...labelDefects(scene, messages),
  ];
  for (const { from, to, points } of arrows) {
    // An arrow may pass behind a figure in a crowd, but its tip shows whom the vote is for.
    const shown = layout.servers.size > 5 || layout.regions.length > 0 ? points.slice(-2) : points;
    if (hiddenLength(layout, shown, [from, to]) > 12)
      defects.push(`the vote of ${from} for ${to} is covered`);
  }

  const sites = picture.faults?.sites ?? [];
  const latencies = notes.filter(({ key }) => key.startsWith("latency")).length;
  if (sites.length <= 3 && latencies < (sites.length * (sites.length - 1)) / 2) {
    defects.push("a latency is missing");
  }

  const shown = messages.reduce((sum, { stacked }) => sum + 1 + stacked.length, 0);
  const expected = picture.flights.filter((now) => !isStranded(now, scene));
  if (shown !== expected.length) defects.push("a message is missing");
  return defects;
}

/** The defects of a run's key moments on every stage. */
export function keyMomentDefects(frames: readonly Frame[]): string[] {
  const record = recordOf(frames);
  return keyPositions(frames).flatMap((position) => {
    const moment = momentAt(record, position);
    return Object.entries(stagesFor(moment.picture)).flatMap(([window, stage]) =>
      stageDefects(moment, stage).map((defect) => `step ${position} at ${window}: ${defect}`),
    );
  });
}
