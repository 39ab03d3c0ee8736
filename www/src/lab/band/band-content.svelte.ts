// Follows a run, and holds the cards for its step, the most important first.
import type { Host, Sid } from "../../engine/types";
import { captionItems } from "../../i18n/caption";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { sidOf } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import {
  type Deadline,
  nextDeadline,
  notableDeadlines,
} from "../../engine/model/picture/timer-deadlines";
import { deduplicator } from "../../ui/cache";
import { buffered } from "../../ui/buffered.svelte";
import { chosenCards, type ChosenEvidence, electionCards, lineCards } from "./chosen-evidence";
import { type Card, cardsAt, lastRuleCard, visiblePart } from "./evidence";
import { electionsAt } from "./last-election";

export type BandSource = {
  lab: LabView;
  viewpoint: Host | null;
  /** Whether a step without evidence gets the last rule that ran. */
  needsCard: boolean;
  /** Replaces the evidence for the step, until the user selects something. */
  chosen: ChosenEvidence | null;
};

/** The server that has decided its election in the step that the caption narrates. */
function justDecided(lab: LabView, picture: Picture): Sid | undefined {
  if (!picture.hasNews || !picture.narrated) return undefined;
  const sid = sidOf(captionItems(picture)[0]?.host ?? "") ?? undefined;
  const { decidedAt } = electionsAt(lab, picture.cursor.position);
  return sid !== undefined && decidedAt.get(sid) === picture.narrated.position - 1
    ? sid
    : undefined;
}

const deadlineCard = (kind: Deadline["kind"]): Card => ({
  kind: "deadline",
  title: t("stage.deadline.title"),
  note: "",
  rule: { is: "sentence", text: t(`band.deadline.${kind}`) },
});

/** Call it while a component initializes. */
export function followCards(source: () => BandSource): { readonly current: Card[] } {
  const { lab, viewpoint, needsCard, chosen } = $derived(source());
  const { bugs, selection, futureHidden } = $derived(lab);

  // Unlike the other evidence, a deadline also appears between steps.
  const deadlineKind = buffered(() => {
    const picture = lab.picture && visiblePart(lab.picture, viewpoint);
    if (!picture) return undefined;
    return (nextDeadline(picture.deadlines, picture.at_us) ?? notableDeadlines(picture)[0])?.kind;
  });

  const keep = deduplicator<Card[]>();
  const cards = $derived.by((): Card[] => {
    // The cards explain steps, and the status of real servers has none.
    if (!lab.stepPicture || lab.stepPicture.isFromStatus || futureHidden) return [];
    const picture = visiblePart(lab.stepPicture, viewpoint);
    const narrated = lab.narratedSteps(1)[0]?.position ?? 0;
    const context = { frames: lab, picture, narrated, selection, bugs, viewpoint };
    const deadline = deadlineKind.current ? deadlineCard(deadlineKind.current) : null;
    if (chosen && !selection && !viewpoint) {
      const cards = chosenCards(lab, context, chosen, deadline);
      if (cards.length > 0 || !needsCard) return keep(cards);
    }

    if (picture.isAtRest && !needsCard && !viewpoint) return keep([]);
    if (picture.line && !viewpoint) return keep(lineCards(lab, context, picture.line, needsCard));

    const decided = electionCards(lab, context, justDecided(lab, picture));
    const found = decided.length > 0 ? decided : cardsAt(context, deadline);
    const fallback = needsCard && found.length === 0 ? lastRuleCard(context) : null;
    return keep(fallback ? [fallback] : found);
  });

  return {
    get current() {
      return cards;
    },
  };
}
