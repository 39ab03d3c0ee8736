// The texts of a story's screens, in the current language.
import type { RichPart } from "../../i18n/parts";
import { currentLanguage, t } from "../../i18n/t.svelte";
import { SWEEP_SCREEN } from "../stories/stories";
import type { ScenarioText } from "../stories/scenario-text";

export type Screen = {
  /** The moment's mark, or `SWEEP_SCREEN`. */
  key: string;
  title: string;
  parts: readonly RichPart[];
  /** True if the text answers the story's question. */
  isAnswer: boolean;
};

export function screensOf({ moments, question, sweep, sweepText }: ScenarioText): Screen[] {
  const language = currentLanguage();
  const written = sweepText ? [...moments, sweepText] : moments;
  const screens = written.map((moment): Screen => ({
    key: moment.key,
    title: moment[language].title,
    parts: moment.parts[language],
    isAnswer: question !== null && moment === moments.at(-1),
  }));
  if (!sweep || sweepText) return screens;

  const title = t(`story.sweep.${sweep.value ?? "moment"}`);
  const help = t(sweep.value ? "story.sweep.values.help" : "story.sweep.moments.help");
  return [...screens, { key: SWEEP_SCREEN, title, parts: [help], isAnswer: false }];
}

/** The text for a step before the first moment, at which a link may open. */
export function introductionOf(text: ScenarioText): Screen {
  const { title, paragraphs } = text[currentLanguage()];
  return { key: "", title, parts: [paragraphs.join(" ")], isAnswer: false };
}

export function plainTextOf(parts: readonly RichPart[]): string {
  const texts = parts.map((part) => {
    if (typeof part === "string") return part;
    return "text" in part ? part.text : plainTextOf(part.parts);
  });
  return texts.join("");
}
