// A vote as a ballot paper with the fields (epoch, zxid, id). The origin is the top left corner.
import type { Vote } from "../core/types";
import { formatZxid } from "../i18n/format";
import { sized, type Mark, type Piece } from "./marks";
import { box } from "./outlines";
import { fitZxid, label, textWidth } from "./text";

/** The fields of a vote in the order of comparison. The names are the same in all languages. */
export const VOTE_FIELDS = ["epoch", "zxid", "id"] as const;
export type VoteField = (typeof VOTE_FIELDS)[number];
export type RankedVote = Pick<Vote, "leader" | "zxid" | "peer_epoch">;

export const voteValues = (vote: RankedVote): Record<VoteField, string> => ({
  epoch: String(vote.peer_epoch),
  zxid: formatZxid(vote.zxid),
  id: String(vote.leader),
});

/** `(1, 1:9, 3)`. */
export const voteText = (vote: RankedVote): string =>
  `(${Object.values(voteValues(vote)).join(", ")})`;

export type VoteOptions = {
  /** The field to highlight. */
  decisive?: VoteField | null | undefined;
  /** Whether to print the field names above the values. */
  headings?: boolean;
  size?: number;
  /** The total width. By default the ballot is as wide as its content. */
  width?: number;
};

export function voteBox(vote: RankedVote, options: VoteOptions = {}): Piece {
  const { decisive, headings = true, size = 18 } = options;
  const values = voteValues(vote);
  const heading = { size: 12, weight: 600 };
  const style = { size, weight: 800, fill: "text" };
  const widthOf = (field: VoteField): number =>
    Math.max(textWidth(values[field], style), headings ? textWidth(field, heading) : 0);
  const zxidRoom =
    (options.width ?? Infinity) - widthOf("epoch") - widthOf("id") - (headings ? 31 : 21);
  values.zxid = fitZxid(values.zxid, zxidRoom, style);
  const widths = VOTE_FIELDS.map(widthOf);
  const content = widths.reduce((sum, width) => sum + width, 0);
  const [left, right] = headings ? [4, 9] : [2, 4];
  const width = options.width ?? Math.ceil(content + 3 * 16 + left + right);
  const padding = (width - left - right - content) / 3;
  const height = size + (headings ? 24 : 8);
  const fold = headings ? 10 : 7;
  const marks: Mark[] = [
    { d: box(0, 2, width, height + 0.5, 6), fill: "lip-m-election" },
    { d: box(1, 1, width - 2, height - 2, 5), fill: "surface", stroke: "m-election", width: 2 },
    { d: `M${width - fold - 1} 1H${width - 3}l2 2V${fold + 1}Z`, fill: "m-election" },
  ];
  let x = left;
  VOTE_FIELDS.forEach((field, index) => {
    const cell = (widths[index] ?? 0) + padding;
    const highlighted = field === decisive;
    if (highlighted) {
      const inset = headings ? 4 : 2;
      const d = box(x + 0.5, inset, cell - 1, height - 2 * inset, 4.5);
      marks.push({ d, fill: "spot", stroke: "text", width: 1.7 });
    }
    const center = x + cell / 2;
    const fill = highlighted ? "text" : "muted";
    if (headings) marks.push(label(field, center, 11.5, { ...heading, fill }, "middle"));
    const middle = headings ? 19 + size / 2 : height / 2;
    marks.push(label(values[field], center, middle, style, "middle"));
    x += cell;
  });
  return sized(width, height + 2, marks);
}
