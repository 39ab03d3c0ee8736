// Links the first use of a glossary term in each screen of a story, and its zxids.
import type { ScreenText, ScenarioText } from "../../src/course/stories/scenario-text";
import type { Language } from "../../src/i18n/language";
import type { RichPart } from "../../src/i18n/parts";
import { GLOSSARY_FORMS } from "./glossary-forms";

/** A story's first screen has at most 20 controls. */
export const FIRST_LINKS_MAX = 3;
/** Zxids are not counted here, because their tiles stand out anyway. */
const TERMS_MAX = 4;

type Use = { term: string; text: string; index: number };
type Link = Extract<RichPart, { is: "link" }>;

const ZXID = "zxid";

export function withGlossaryLinks(text: ScenarioText): ScenarioText {
  const linked = { en: new Set<string>(), "zh-CN": new Set<string>() };
  const link = (screen: ScreenText, index: number): ScreenText => {
    const partsIn = (language: Language): RichPart[] =>
      linkTerms(screen.parts[language], language, linked[language], index === 0);
    return { ...screen, parts: { en: partsIn("en"), "zh-CN": partsIn("zh-CN") } };
  };
  const screens = text.screens.map(link);
  return { ...text, screens, sweepText: text.sweepText && link(text.sweepText, screens.length) };
}

/** Prefers the terms that are not in `linked` yet, and adds the chosen ones to it. */
export function linkTerms(
  parts: readonly RichPart[],
  language: Language,
  linked: Set<string>,
  isFirstScreen: boolean,
): RichPart[] {
  const words = new Map<string, Link>();
  const tiles: Link[] = [];
  const candidates = mapParts(parts, (part) => {
    if (typeof part === "string") return splitAtTerms(part, language, words);
    if (part.is !== "zxid") return [part];
    const tile = linkTo(ZXID, part);
    tiles.push(tile);
    return [tile];
  });

  const terms = [...words].sort(([a], [b]) => rankOf(a, linked) - rankOf(b, linked));
  const links = terms.slice(0, TERMS_MAX).map(([, link]) => link);
  const wanted = [...tiles.slice(0, 1), ...links, ...tiles.slice(1)];
  const chosen = new Set<RichPart>(isFirstScreen ? wanted.slice(0, FIRST_LINKS_MAX) : wanted);
  for (const [term, link] of words) if (chosen.has(link)) linked.add(term);

  const unchosen = new Set<RichPart>([...words.values(), ...tiles].filter((l) => !chosen.has(l)));
  return mapParts(candidates, (part) => (unchosen.has(part) ? (part as Link).parts : [part]));
}

const TERMS = Object.keys(GLOSSARY_FORMS);

const rankOf = (term: string, linked: ReadonlySet<string>): number =>
  TERMS.indexOf(term) + (linked.has(term) ? TERMS.length : 0);

const linkTo = (term: string, part: RichPart): Link => ({
  is: "link",
  target: `term:${term}`,
  parts: [part],
});

/** Replaces each part, also inside bold text. Code and links are not entered. */
function mapParts(
  parts: readonly RichPart[],
  replace: (part: RichPart) => readonly RichPart[],
): RichPart[] {
  return parts.flatMap((part) =>
    typeof part !== "string" && part.is === "strong"
      ? { ...part, parts: mapParts(part.parts, replace) }
      : replace(part),
  );
}

/** Links the terms that `words` does not have yet, and adds them to it. */
function splitAtTerms(text: string, language: Language, words: Map<string, Link>): RichPart[] {
  const parts: RichPart[] = [];
  let end = 0;
  for (const use of usesIn(text, language)) {
    if (words.has(use.term)) continue;
    const link = linkTo(use.term, use.text);
    words.set(use.term, link);
    parts.push(text.slice(end, use.index), link);
    end = use.index + use.text.length;
  }
  return [...parts, text.slice(end)].filter((part) => part !== "");
}

function usesIn(text: string, language: Language): Use[] {
  const forms = Object.values(GLOSSARY_FORMS).map(([en, zh]) => `(${language === "en" ? en : zh})`);
  const anyForm = `(?:${forms.join("|")})`;
  const pattern = new RegExp(language === "en" ? `(?<![\\w/])${anyForm}\\b` : anyForm, "g");
  // A sentence may begin with a term, but "looking" is not LOOKING.
  const searched =
    language === "en" ? text.replace(/\b[A-Z](?=[a-z])/g, (a) => a.toLowerCase()) : text;
  return [...searched.matchAll(pattern)].map((match) => ({
    term: TERMS.find((_, index) => match[index + 1] !== undefined) ?? "",
    text: text.slice(match.index, match.index + match[0].length),
    index: match.index,
  }));
}
