// Follows a run, and holds the cards that the band shows for it.
import type { Host } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { type Picture, pictureAt } from "../../engine/model/picture";
import { nextDeadline, notableDeadlines } from "../../engine/model/timer-deadlines";
import { deduplicator } from "../../stage/ensemble/cache";
import { ownPicture } from "../../stage/ensemble/see-as-host";
import { buffered } from "../../ui/buffered.svelte";
import { type Card, cardsAt, type Context, decisionCards, lastRuleCard } from "./evidence";
import { electionsAt } from "./last-election";

export type BandSource = {
  lab: LabView;
  viewpoint: Host | null;
  /** True if the band has nothing but evidence, so that it falls back to the last rule that ran. */
  needsCard: boolean;
};

export const visiblePart = (picture: Picture, viewpoint: Host | null): Picture =>
  viewpoint ? ownPicture(picture, viewpoint) : picture;

/** How the selected server's last election was decided. */
function lastElectionCards(lab: LabView, context: Context): Card[] {
  const { selection, picture, viewpoint } = context;
  if (selection?.kind !== "server" || !lab.recording) return [];
  const position = electionsAt(lab, picture.cursor.position).decidedAt.get(selection.sid);
  if (position === undefined) return [];
  const cursor = { ...picture.cursor, position, fraction: 0 };
  const then = pictureAt(lab.recording.record, cursor, { heartbeats: false, reducedMotion: true });
  if (!then) return [];
  return decisionCards({ ...context, picture: visiblePart(then, viewpoint), narrated: position })
    .filter(({ tally, comparison }) => (tally ?? comparison)?.sid === selection.sid)
    .map((card) => ({ ...card, note: t("band.lastElection") }));
}

/** Call it while a component initializes. */
export function followCards(source: () => BandSource): { readonly current: Card[] } {
  const { lab, viewpoint, needsCard } = $derived(source());
  const { bugs, selection, futureHidden } = $derived(lab);

  // Unlike the other evidence, a deadline also appears between steps.
  const deadlineKind = buffered(() => {
    const picture = lab.picture && visiblePart(lab.picture, viewpoint);
    if (!picture) return undefined;
    return (nextDeadline(picture.deadlines, picture.at_us) ?? notableDeadlines(picture)[0])?.kind;
  });

  const keep = deduplicator<Card[]>();
  const cards = $derived.by((): Card[] => {
    if (!lab.stepPicture || futureHidden) return [];
    const picture = visiblePart(lab.stepPicture, viewpoint);
    const narrated = lab.moments(1)[0]?.position ?? 0;
    const context = { frames: lab, picture, narrated, selection, bugs, viewpoint };
    const found = cardsAt(context);
    const kind = deadlineKind.current;
    if (kind) {
      const title = t("stage.deadline.title");
      const card: Card = {
        kind: "deadline",
        title,
        note: "",
        rows: [],
        rule: t(`band.deadline.${kind}`),
      };
      // A deadline that runs out decides more than a line that has already run.
      found.splice(found.filter((one) => one.kind !== "rule").length, 0, card);
    }
    if (found.length === 0) found.push(...lastElectionCards(lab, context));
    const fallback = needsCard && found.length === 0 ? lastRuleCard(context) : null;
    return keep(fallback ? [fallback] : found);
  });

  return {
    get current() {
      return cards;
    },
  };
}
