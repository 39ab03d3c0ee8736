// Votes: their fields, their cards, and a ballot paper that names the candidate.
import type { Vote } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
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

export type CardStyle = {
  height: number;
  /** The size of the text. */
  size: number;
  /** Whether the card says what each field is. */
  named: boolean;
  /** Whether it says "for S1". */
  isWorded?: boolean;
};

const FIELD_PADDING = 4;
/** The extra room in the round ends of a card. */
const END_PADDING = 2;

function fieldTexts(vote: RankedVote, { named, isWorded }: CardStyle): string[] {
  const { epoch, zxid, id } = voteValues(vote);
  const candidate = isWorded ? t("stage.vote.for", { server: `S${id}` }) : `S${id}`;
  return named ? [`epoch ${epoch}`, `zxid ${zxid}`, candidate] : [epoch, zxid, candidate];
}

/** The left edges of the fields that suit all these votes, followed by the right edge of the last. */
function fieldEdges(votes: readonly RankedVote[], style: CardStyle): number[] {
  const { size } = style;
  const edges = [END_PADDING];
  for (const index of VOTE_FIELDS.keys()) {
    const texts = votes.map((vote) => fieldTexts(vote, style)[index] ?? "");
    const width = Math.max(12, ...texts.map((text) => textWidth(text, { size, weight: 800 })));
    edges.push(Math.ceil((edges.at(-1) ?? 0) + width + 2 * FIELD_PADDING));
  }
  return edges;
}

const widthOf = (edges: readonly number[]): number => (edges.at(-1) ?? 0) + END_PADDING;

/** With a `deciding` field, the others fade. */
function cardMarks(
  vote: RankedVote,
  edges: number[],
  style: CardStyle,
  deciding = -1,
  hasLost = false,
): Mark[] {
  const { height, size } = style;
  const width = widthOf(edges);
  const fields = fieldTexts(vote, style).map((text, index) => {
    const middle = ((edges[index] ?? 0) + (edges[index + 1] ?? 0)) / 2;
    const isFaded = hasLost || (deciding >= 0 && index !== deciding);
    const ink = isFaded ? { weight: 500, fill: "muted" } : { weight: 800, fill: "text" };
    return label(text, middle, height / 2, { size, ...ink }, "middle");
  });
  const dividers = edges.slice(1, -1).map((x) => `M${x} 4V${height - 4}`);
  return [
    {
      d: box(1, 1, width - 2, height - 2, height),
      fill: hasLost ? "board" : "tint-m-election",
      stroke: hasLost ? "line" : "m-election",
      width: hasLost ? 1 : 1.8,
    },
    { d: dividers.join(""), stroke: hasLost ? "hair" : "m-election", strokeAlpha: 0.5, width: 1 },
    ...fields,
  ];
}

/** A vote as a round card with its three fields. The origin is the top left corner. */
export function voteCard(vote: RankedVote, style: CardStyle): Piece {
  const edges = fieldEdges([vote], style);
  return sized(widthOf(edges), style.height, cardMarks(vote, edges, style));
}

/** A vote as its candidate and its zxid: "for S4 · 1:3". The origin is the top left corner. */
export function shortVote(vote: RankedVote, style: CardStyle, hasEpoch: boolean): Piece {
  const { height, size } = style;
  const [epoch, , candidate] = fieldTexts(vote, style);
  const text = [candidate, ...(hasEpoch ? [epoch] : []), formatZxid(vote.zxid)].join(" · ");
  const ink = { size, weight: 800, fill: "text" };
  const width = Math.ceil(textWidth(text, ink) + height / 2 + END_PADDING);
  const d = box(1, 1, width - 2, height - 2, height);
  return sized(width, height, [
    { d, fill: "tint-m-election", stroke: "m-election", width: 1.8 },
    label(text, width / 2, height / 2, ink, "middle"),
  ]);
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
  const width = widthOf(edges);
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
