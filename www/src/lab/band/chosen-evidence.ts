// The evidence that a text asks for. A server discards a tally once it is decided, so the evidence
// may come from an earlier step, and then says so.
import type { Sid } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { sidOf } from "../../engine/model/hosts";
import { pictureAt } from "../../engine/model/picture/picture";
import type { Line } from "../../engine/model/record/lines";
import type { ChosenEvidence } from "../../stage/subject";
import {
  type Card,
  cardsAt,
  type Context,
  decisionCards,
  lastRuleCard,
  visiblePart,
} from "./evidence";
import { electionsAt } from "./last-election";

export type { ChosenEvidence };

/** Bounds the search for an earlier tally or comparison. */
const EARLIER_STEPS_MAX = 500;
const STILL = { heartbeats: false, reducedMotion: true };

/** The tally and the comparison of a server at a step. */
function decisionAt(lab: LabView, context: Context, position: number, sid: Sid | null): Card[] {
  const cursor = { ...context.picture.cursor, position, fraction: 0 };
  const then = lab.recording && pictureAt(lab.recording.record, cursor, STILL);
  if (!then) return [];
  const selection = sid === null ? null : ({ kind: "server", sid } as const);
  const picture = visiblePart(then, context.viewpoint);
  const cards = decisionCards({ ...context, picture, narrated: position, selection });
  return cards.filter(
    ({ tally, comparison }) => sid === null || (tally ?? comparison)?.sid === sid,
  );
}

/** How a server's last election was decided. */
export function electionCards(lab: LabView, context: Context, sid: Sid | undefined): Card[] {
  const { picture } = context;
  if (sid === undefined) return [];
  const position = electionsAt(lab, picture.cursor.position).decidedAt.get(sid);
  if (position === undefined) return [];
  const cards = decisionAt(lab, context, position, sid);
  // A server that has joined an established leader did not decide by its own tally.
  const leader = picture.servers.find((server) => server.sid === sid)?.up?.leader;
  const card = cards.find(({ tally }) => tally);
  if (!card || card.tally?.progress.candidate !== leader) return [];
  return [{ ...card, note: t("band.lastElection") }];
}

/** The count or the comparison that has decided a line of the transcript. */
export function lineCards(lab: LabView, context: Context, line: Line, needsRule: boolean): Card[] {
  const record = lab.recording?.record;
  if (!record) return [];
  const last = Math.min(record.beatAfter(line.at - 1)?.position ?? line.at, line.position);
  const beat = record.beatSoFar(last);
  const host = sidOf(beat?.sentences[0]?.host ?? "");
  const cursor = { ...context.picture.cursor, position: last, fraction: 0 };
  const picture = pictureAt(record, cursor, { ...STILL, narrates: "phase" });
  if (!beat || !picture) return [];

  const then = { ...context, picture, narrated: last, selection: null };
  const isOfBeat = ({ kind, tally }: Card): boolean =>
    beat.kind === "vote"
      ? kind === "comparison"
      : // The stage goes on to count ACKEPOCH, while that line is still the current one.
        line.kind !== "discovery" && tally?.sid === (beat.counter ?? null);
  const cards =
    beat.kind === "election"
      ? electionCards(lab, then, host ?? undefined).map((card) => ({ ...card, note: "" }))
      : cardsAt(then, null).filter(isOfBeat);
  const rule = needsRule && cards.length === 0 ? lastRuleCard(then) : null;
  return rule ? [rule] : cards;
}

function latestCard(lab: LabView, context: Context, { kind, server }: ChosenEvidence): Card[] {
  const now = context.picture.cursor.position;
  for (let position = now; position >= Math.max(0, now - EARLIER_STEPS_MAX); position -= 1) {
    const card = decisionAt(lab, context, position, server).find((one) => one.kind === kind);
    if (card) return [position === now ? card : { ...card, note: t("band.earlier") }];
  }
  return [];
}

/** `deadline` is the card of the deadlines that are running out, if there are any. */
export function chosenCards(
  lab: LabView,
  context: Context,
  chosen: ChosenEvidence,
  deadline: Card | null,
): Card[] {
  const { servers, cursor } = context.picture;
  switch (chosen.kind) {
    case "tally":
    case "comparison":
      return latestCard(lab, context, chosen);
    case "election": {
      const sid = chosen.server ?? servers.find(({ up }) => up?.role === "Leading")?.sid;
      const isOpen = sid === undefined || electionsAt(lab, cursor.position).looking.has(sid);
      if (isOpen) return decisionAt(lab, context, cursor.position, chosen.server);
      return electionCards(lab, context, sid);
    }
    case "deadline":
      return deadline ? [deadline] : [];
    case "rule": {
      const card = lastRuleCard(context);
      return card ? [card] : [];
    }
    case "calls":
    case "timeouts":
    case "none":
      return [];
  }
}
