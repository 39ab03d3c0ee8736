// Follows a run, and holds the cards that the band shows for it.
import type { Host, Sid } from "../../engine/types";
import { captionItems } from "../../i18n/caption";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { sidOf } from "../../engine/model/hosts";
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

/** How a server's last election was decided. */
function electionCards(lab: LabView, context: Context, sid: Sid | undefined): Card[] {
  const { picture, viewpoint } = context;
  if (sid === undefined || !lab.recording) return [];
  const position = electionsAt(lab, picture.cursor.position).decidedAt.get(sid);
  if (position === undefined) return [];
  const cursor = { ...picture.cursor, position, fraction: 0 };
  const then = pictureAt(lab.recording.record, cursor, { heartbeats: false, reducedMotion: true });
  if (!then) return [];
  const selection = { kind: "server", sid } as const;
  const past = { ...context, picture: visiblePart(then, viewpoint), narrated: position, selection };
  const cards = decisionCards(past).filter(
    ({ tally, comparison }) => (tally ?? comparison)?.sid === sid,
  );
  // A server that has joined an established leader did not decide by its own tally.
  const leader = picture.servers.find((server) => server.sid === sid)?.up?.leader;
  if (cards[0]?.tally?.progress.candidate !== leader) return [];
  return cards.map((card) => ({ ...card, note: t("band.lastElection") }));
}

/** The server that has decided its election in the step that the caption narrates. */
function justDecided(lab: LabView, picture: Picture): Sid | undefined {
  if (!picture.hasNews || !picture.moment) return undefined;
  const sid = sidOf(captionItems(picture)[0]?.host ?? "") ?? undefined;
  const { decidedAt } = electionsAt(lab, picture.cursor.position);
  return sid !== undefined && decidedAt.get(sid) === picture.moment.position - 1 ? sid : undefined;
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
    const decided = electionCards(lab, context, justDecided(lab, picture));
    const found = decided.length > 0 ? decided : cardsAt(context);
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
    if (found.length === 0 && selection?.kind === "server")
      found.push(...electionCards(lab, context, selection.sid));
    const fallback = needsCard && found.length === 0 ? lastRuleCard(context) : null;
    return keep(fallback ? [fallback] : found);
  });

  return {
    get current() {
      return cards;
    },
  };
}
