// A LOOKING server's vote as a card in its cell, with the vote that it has been compared with.
import type { ServerFrame, VoteDecision } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import {
  type CardStyle,
  comparedCards,
  type ComparedVotes,
  type RankedVote,
  VOTE_FIELDS,
  voteCard,
} from "../pieces/vote";
import { memoized } from "../../ui/cache";
import type { StagePart } from "./detail-levels";
import { textLine } from "./figure-rows";
import type { Metrics } from "./layout/sizes";
import type { Note } from "./notes";

const VERDICT = { size: 12, weight: 700, fill: "text" };

// A step changes one vote at most.
const cachedCards = memoized((vote: RankedVote, styles: readonly CardStyle[]) =>
  styles.map((style) => voteCard(vote, style)),
);

const cachedComparisons = memoized((votes: ComparedVotes, styles: readonly CardStyle[]) => {
  const stacked = styles.map((style) => comparedCards(votes, style, true));
  const beside = styles.map((style) => comparedCards(votes, style, false));
  return [...stacked, ...beside];
});

export const showsVoteCards = (hidden: readonly StagePart[]): boolean =>
  !hidden.includes("votes") && !hidden.includes("names");

export function voteNotes(
  { up }: ServerFrame,
  decision: VoteDecision | undefined,
  { tile, font }: Metrics,
  hidden: readonly StagePart[],
): Note[] {
  if (!showsVoteCards(hidden)) return [];
  const styles = [
    { height: tile, size: font, named: true, isWorded: true },
    { height: 20, size: 12, named: true, isWorded: true },
    { height: 20, size: 12, named: true },
    { height: 20, size: 12, named: false },
  ];

  const field = VOTE_FIELDS.find((name) => name === decision?.field);
  if (decision && field) {
    const { winner, loser, switched, from } = decision;
    const [own, received] = switched ? [loser, winner] : [winner, loser];
    const votes = { own, received, field, isAdopted: switched };
    const verdict = t(`stage.vote.${switched ? "adopted" : "rejected"}`, { server: `S${from}` });
    return [
      {
        topic: "vote",
        forms: cachedComparisons(votes, styles),
        sign: voteCard(winner, { height: 20, size: 12, named: false }),
      },
      { topic: "comparison", forms: [textLine(verdict, VERDICT)], isOptional: true },
    ];
  }

  const vote = up?.role === "Looking" && !up.read_only ? up.vote : null;
  return vote ? [{ topic: "vote", forms: cachedCards(vote, styles) }] : [];
}
