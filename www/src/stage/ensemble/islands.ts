// Draws the sides of a partition as islands, and under each side, or the whole ensemble, its voters.
import type { Picture } from "../../engine/model/picture/picture";
import { explained, type Mark } from "../pieces/marks";
import { type CountLine, shortageLine, votersLine } from "./counts";
import { crackIn } from "./crack";
import type { StagePart } from "./detail-levels";
import { outline } from "./geometry";
import { gapsOf, type Layout } from "./layout";
import type { Frame } from "./layout/types";
import type { Link } from "./links";
import { type Majority, majorityCaption, majorityMarks } from "./majorities";
import { type Note, placeNotes } from "./notes";
import type { Item } from "./scene-items";
import type { Partition } from "./sides";

export type IslandContent = {
  links: readonly Link[];
  majorities: readonly Majority[];
  hidden: readonly StagePart[];
  /** False if an injected bug decides what a quorum is. */
  isBySize: boolean;
};

export function partitionOf(layout: Layout): Partition | null {
  const { islands } = layout;
  if (islands.length < 2) return null;
  return { sides: islands.map(({ hosts }) => hosts), gaps: gapsOf(layout) };
}

function captionItem({ caption, index }: Frame, notes: Note[], name: string): Item[] {
  const placed = placeNotes(notes, caption, { align: 0.5, flow: "middle" });
  if (placed.length === 0) return [];
  const marks = placed.map(({ note, piece, box }) => explained(note.topic, box.x, box.y, piece));
  const boxes = placed.map(({ box }) => box);
  return [{ key: `count ${index}`, name, origin: { x: 0, y: 0 }, marks, box: caption, boxes }];
}

function lineOf(
  island: Frame,
  layout: Layout,
  picture: Picture,
  content: IslandContent,
): CountLine | null {
  const { hidden, isBySize } = content;
  if (island.caption.height === 0 && layout.islands.length < 2) return null;
  if (layout.islands.length > 1) return islandVoters(island, layout, picture, content);
  // The status line would say the same.
  const isNew = hidden.includes("status") && statesQuorums(hidden);
  return isBySize && isNew ? shortageLine(picture, layout.metrics.font + 1) : null;
}

/** A lesson introduces quorums with the tally or the status, and a question hides its reasons. */
const statesQuorums = (hidden: readonly StagePart[]): boolean =>
  (!hidden.includes("tally") || !hidden.includes("status")) && !hidden.includes("reasons");

function islandVoters(
  { hosts }: Frame,
  { metrics }: Layout,
  picture: Picture,
  { hidden, isBySize }: IslandContent,
): CountLine {
  const hasVerdict = isBySize && !picture.situation?.has_weights;
  return votersLine(hosts, picture, hasVerdict && statesQuorums(hidden), metrics.font + 1);
}

/** Returns the marks under the hosts, and the captions. */
export function drawIslands(
  layout: Layout,
  picture: Picture,
  content: IslandContent,
): { marks: Mark[]; notes: Item[] } {
  const { majorities, links } = content;
  const partition = partitionOf(layout);
  const lines = layout.islands.map((island) => lineOf(island, layout, picture, content));

  // An island whose voters are not a quorum is darker.
  const grounds = (partition ? layout.islands : []).map((island): Mark => {
    const { box } = island;
    const fill =
      islandVoters(island, layout, picture, content).isEnough === false ? "bg" : "surface";
    return { d: outline(box, layout.shape === "rows" ? 12 : 20), fill, stroke: "hair", width: 1.5 };
  });
  const marks = [...grounds, ...(partition?.gaps.flatMap((gap) => crackIn(gap, links)) ?? [])];

  const [whole] = layout.islands;
  if (whole && !partition && whole.caption.height > 0 && majorities.length > 0) {
    const notes = majorities.map((one) => ({
      topic: "majority",
      forms: [majorityCaption(one, layout.metrics.font + 1)],
    }));
    const name = majorities.map((one) => one.name).join(". ");
    return { marks: majorityMarks(layout, majorities), notes: captionItem(whole, notes, name) };
  }

  const notes = layout.islands.flatMap((island, index) => {
    const line = lines[index];
    return line ? captionItem(island, [line], line.text) : [];
  });
  // The keyboard selects a partition at its first gap.
  const handles = (partition?.gaps.slice(0, 1) ?? []).map((box): Item => {
    const selects = { kind: "partition" } as const;
    return { key: "partition", origin: box, marks: [], box, boxes: [], selects };
  });
  return { marks, notes: [...notes, ...handles] };
}
