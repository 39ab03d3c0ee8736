// Words the result of a search for causes. `zablab-sim why` uses the same messages.
import type { EndingFrame, Phrase, Suspect } from "../../../engine/types";
import { joinSentences, type Scene } from "../../../i18n/caption";
import { formatSeconds } from "../../../i18n/format";
import { phraseText } from "../../../i18n/phrase";
import { t, tOptional } from "../../../i18n/t.svelte";

/** A longer list of actions is cut off. */
const LISTED_MAX = 8;

export const sentencesText = (scene: Scene, phrases: readonly Phrase[]): string =>
  joinSentences(phrases.map((phrase) => phraseText(scene, phrase)));

/** Returns what a bug does, and which steps only made a cause possible. */
export function detailsOf(scene: Scene, { phrase, enablers }: Suspect): string {
  const name = phrase.key === "bug" ? phrase.args["value"] : undefined;
  const bug = name && "text" in name ? tOptional(`bug.${name.text}`) : undefined;
  const merged =
    enablers.length > 0 ? t("why.enablers", { actions: actionsText(scene, enablers) }) : "";
  return joinSentences([bug ?? "", merged]);
}

/** Lists the actions whose reruns have no result. It is empty if there is none. */
export function unmeasuredText(scene: Scene, suspects: readonly Suspect[]): string {
  const phrases = suspects.filter(({ group }) => group === "unknown").map(({ phrase }) => phrase);
  return phrases.length > 0 ? t("why.unknown", { actions: actionsText(scene, phrases) }) : "";
}

/** Names the causes that are left out together. It is empty if those are all. */
export function jointText(scene: Scene, causes: readonly Suspect[]): string {
  const phrases = causes.filter(({ group }) => group === "together").map(({ phrase }) => phrase);
  if (phrases.length === causes.length) return "";
  return t("why.sentence", { action: actionsText(scene, phrases) });
}

function actionsText(scene: Scene, phrases: readonly Phrase[]): string {
  const texts = phrases.slice(0, LISTED_MAX).map((phrase) => phraseText(scene, phrase));
  if (phrases.length > LISTED_MAX)
    texts.push(t("why.more", { count: phrases.length - LISTED_MAX }));
  return texts.reduce((list, item) => t("why.list", { list, item }));
}

/** Says when a harm occurred. */
export function periodText({ is_lasting_outage, from_us, to_us }: EndingFrame): string {
  const start = formatSeconds(from_us);
  if (is_lasting_outage) return t("why.period.outage", { start });
  if (to_us === null) return t("why.period.since", { start });
  return spanText(from_us, to_us);
}

function spanText(from_us: number, to_us: number): string {
  const start = formatSeconds(from_us);
  const end = formatSeconds(to_us);
  return end === start ? t("why.period.at", { start }) : t("why.period.between", { start, end });
}
