// A LOOKING server's vote as a card in its cell, with the vote that it has been compared with.
import type { ServerFrame, VoteDecision } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import {
  type CardStyle,
  comparedCards,
  type ComparedVotes,
  type RankedVote,
  shortVote,
  VOTE_FIELDS,
  voteCard,
} from "../pieces/vote";
import { memoized } from "../../ui/cache";
import type { Subject } from "../subject";
import type { StagePart } from "./detail-levels";
import { textLine } from "./figure-rows";
import { type Metrics, noteFont } from "./layout/sizes";
import type { Note } from "./notes";

/** A card with all three fields, or only the candidate and its zxid, with or without the epoch. */
export type VoteForm = "fields" | "with-epoch" | "short";

const VERDICT = { weight: 700, fill: "text" };

// A step changes one vote at most.
const cachedCards = memoized((vote: RankedVote, styles: readonly CardStyle[]) =>
  styles.map((style) => voteCard(vote, style)),
);

const cachedShortVotes = memoized(
  (vote: RankedVote, styles: readonly CardStyle[], hasEpoch: boolean) =>
    styles.map((style) =>
      // Without its name, an epoch needs its place on a card.
      hasEpoch && !style.named ? voteCard(vote, style) : shortVote(vote, style, hasEpoch),
    ),
);

const cachedComparisons = memoized((votes: ComparedVotes, styles: readonly CardStyle[]) => {
  const stacked = styles.map((style) => comparedCards(votes, style, true));
  const beside = styles.map((style) => comparedCards(votes, style, false));
  return [...stacked, ...beside];
});

export const showsVoteCards = (hidden: readonly StagePart[]): boolean =>
  !hidden.includes("votes") && !hidden.includes("names");

const ownVote = ({ up }: ServerFrame): RankedVote | null =>
  up?.role === "Looking" && !up.read_only ? up.vote : null;

/** Lessons teach the three fields, and so does a story that has introduced epochs. */
export function voteFormOf(
  servers: readonly ServerFrame[],
  subject: Subject | null,
  hidden: readonly StagePart[],
): VoteForm {
  const isStory = subject?.terms !== undefined;
  if (subject && !(isStory && hidden.includes("epochs"))) return "fields";
  const epochs = new Set(servers.flatMap((server) => ownVote(server)?.peer_epoch ?? []));
  return epochs.size > 1 ? "with-epoch" : "short";
}

export function voteNotes(
  server: ServerFrame,
  decision: VoteDecision | undefined,
  metrics: Metrics,
  form: VoteForm,
): Note[] {
  const { tile, font } = metrics;
  const styles = [
    { height: tile, size: font, named: true, isWorded: true },
    { height: tile, size: noteFont(metrics), named: true, isWorded: true },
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
    const verdicts = [noteFont(metrics), 12].map((size) => textLine(verdict, { ...VERDICT, size }));
    return [
      {
        topic: "vote",
        forms: cachedComparisons(votes, styles),
        sign: voteCard(winner, { height: 20, size: 12, named: false }),
      },
      { topic: "comparison", forms: verdicts, isOptional: true },
    ];
  }

  const vote = ownVote(server);
  if (!vote) return [];
  const forms =
    form === "fields"
      ? cachedCards(vote, styles)
      : cachedShortVotes(vote, styles, form === "with-epoch");
  return [{ topic: "vote", forms, isProminent: true }];
}
