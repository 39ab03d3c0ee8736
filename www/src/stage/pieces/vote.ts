// Votes: their fields, their cards, and a ballot paper that names the candidate.
import type { Vote } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { at, type Ink, type Mark, type Piece, sized } from "./marks";
import { box } from "./outlines";
import { label, textWidth } from "./text";

/** The fields of a vote in the order of comparison. */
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

/** `named` cards say what each field is. `size` is that of their text. */
export type CardStyle = { height: number; size: number; named: boolean };

const FIELD_PADDING = 5;

function fieldTexts(vote: RankedVote, named: boolean): string[] {
  const { epoch, zxid, id } = voteValues(vote);
  return named ? [`epoch ${epoch}`, `zxid ${zxid}`, `S${id}`] : [epoch, zxid, `S${id}`];
}

/** The left edges of the fields that suit all these votes, followed by the right edge of the last. */
function fieldEdges(votes: readonly RankedVote[], { size, named }: CardStyle): number[] {
  const edges = [0];
  for (const index of VOTE_FIELDS.keys()) {
    const texts = votes.map((vote) => fieldTexts(vote, named)[index] ?? "");
    const width = Math.max(12, ...texts.map((text) => textWidth(text, { size, weight: 800 })));
    edges.push(Math.ceil((edges.at(-1) ?? 0) + width + 2 * FIELD_PADDING));
  }
  return edges;
}

/** With a `deciding` field, the others fade. */
function cardMarks(
  vote: RankedVote,
  edges: number[],
  style: CardStyle,
  deciding = -1,
  hasLost = false,
): Mark[] {
  const { height, size, named } = style;
  const width = edges.at(-1) ?? 0;
  const fields = fieldTexts(vote, named).map((text, index) => {
    const middle = ((edges[index] ?? 0) + (edges[index + 1] ?? 0)) / 2;
    const isFaded = hasLost || (deciding >= 0 && index !== deciding);
    const ink = isFaded ? { weight: 500, fill: "muted" } : { weight: 800, fill: "text" };
    return label(text, middle, height / 2, { size, ...ink }, "middle");
  });
  const dividers = edges.slice(1, -1).map((x) => `M${x} 4V${height - 4}`);
  return [
    {
      d: box(1, 1, width - 2, height - 2, 6),
      fill: hasLost ? "board" : "surface",
      stroke: hasLost ? "line" : "m-election",
      width: hasLost ? 1 : 1.8,
    },
    { d: dividers.join(""), stroke: "hair", width: 1 },
    ...fields,
  ];
}

/** A vote as a card with its three fields. The origin is the top left corner. */
export function voteCard(vote: RankedVote, style: CardStyle): Piece {
  const edges = fieldEdges([vote], style);
  return sized(edges.at(-1) ?? 0, style.height, cardMarks(vote, edges, style));
}

export type ComparedVotes = {
  own: RankedVote;
  received: RankedVote;
  field: VoteField;
  /** True if the received vote wins. */
  isAdopted: boolean;
};

/** A server's card with the received one under or beside it. The loser is struck out. */
export function comparedCards(votes: ComparedVotes, style: CardStyle, isStacked: boolean): Piece {
  const { own, received, field, isAdopted } = votes;
  const { height } = style;
  const edges = fieldEdges([own, received], style);
  const width = edges.at(-1) ?? 0;
  const deciding = VOTE_FIELDS.indexOf(field);
  const [left = 0, right = 0] = edges.slice(deciding);
  const second = isStacked ? { x: 0, y: height + 1 } : { x: width + 4, y: 0 };
  const loser = isAdopted ? { x: 0, y: 0 } : second;

  const frame = (x: number, tall: number): Mark => ({
    d: box(x + left, 0.5, right - left, tall - 1, 6),
    stroke: "text",
    width: 2.2,
  });
  const frames = isStacked
    ? [frame(0, 2 * height + 1)]
    : [frame(0, height), frame(second.x, height)];
  // The line is thin, so that the deciding field stays legible.
  const strike = { d: `M3 ${height / 2}H${width - 3}`, stroke: "text", width: 1 };
  return sized(second.x + width, second.y + height, [
    ...cardMarks(own, edges, style, deciding, isAdopted),
    at(second.x, second.y, cardMarks(received, edges, style, deciding, !isAdopted)),
    { marks: frames, enters: "second" },
    at(loser.x, loser.y, [strike], { enters: "third" }),
  ]);
}

/** Centered on the origin. */
export function ballot(candidate: string, ink: Ink = "m-election"): Piece {
  return {
    marks: [
      { d: "M-15 -12H8L15 -5V14H-15Z", fill: ink },
      { d: "M-15 -12H8V-5H15V11H-15Z", fill: "surface", stroke: ink, width: 1.8, join: "round" },
      label(candidate, -1, 1.5, { size: 12.5, weight: 800, fill: "text" }, "middle"),
    ],
    box: { x: -16, y: -13, width: 32, height: 28 },
  };
}
