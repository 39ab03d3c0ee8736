// The challenges in `lessons/challenges`, easiest first.
import cards from "outline:challenges";

import type { ChallengeCard } from "./challenge-card";

export type ChallengeEntry = ChallengeCard & { address: string };

export const CHALLENGES: readonly ChallengeEntry[] = cards.map((card) => ({
  ...card,
  address: `#/challenge/${card.id}`,
}));
