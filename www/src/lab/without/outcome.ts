// The words over each of two paired runs.
import type { PairedRuns, Side } from "../../engine/model/reruns/paired-runs";
import type { Comparison, HarmKind } from "../../engine/types";
import { endingText } from "../../i18n/ending";
import { phraseText } from "../../i18n/phrase";
import { t } from "../../i18n/t.svelte";

export type Outcome = {
  tone: "fine" | "plain" | "grave";
  headline: string;
  /** Follows the headline. It may be empty, like the mechanism. */
  remark: string;
  mechanism: string;
};

function preventedText(kind: HarmKind | undefined): string {
  if (kind === "applied-twice" || kind === "write-lost") return t(`why.prevented.${kind}`);
  return t("why.prevented");
}

/** `comparison` is the measurement of the original harm in the second run. */
export function outcomeOf(pair: PairedRuns, side: Side, comparison: Comparison | null): Outcome {
  const { ending } = pair.runs[side];
  const original = pair.runs[0].ending;
  const scene = pair.pictureAt(side, pair.length, true);
  const text = scene && ending && endingText(scene, ending);
  const prevented = preventedText(original?.kind);
  // A note explains why the stage can look the same although the harm is gone.
  const note = original?.kind === "applied-twice" ? t("why.prevented.applied-twice.note") : "";
  if (!text) {
    const headline = note ? prevented : t("why.without.fine");
    return { tone: "fine", headline, remark: "", mechanism: note };
  }

  // The effect of the remaining faults must not hide the answer to the user's question.
  if (comparison?.is_prevented && ending.kind !== original?.kind && !ending.breaks_guarantee) {
    const isTolerated = ending.kind === "cut-off";
    const remark = isTolerated ? text.harm : t("why.without.remaining", { harm: text.harm });
    return { tone: "fine", headline: prevented, remark, mechanism: note };
  }

  return {
    tone: ending.breaks_guarantee ? "grave" : "plain",
    headline: text.harm,
    remark: side === 1 && comparison ? phraseText(scene, comparison.text) : "",
    mechanism: text.mechanism,
  };
}
