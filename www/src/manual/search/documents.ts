// Builds the search's documents from the files that the pages themselves show.
import { CHALLENGES } from "../../course/outline/challenges";
import { type Language, LANGUAGES } from "../../i18n/language";
import englishProtocol from "../../i18n/messages/en/protocol.json";
import englishReference from "../../i18n/messages/en/reference.json";
import chineseProtocol from "../../i18n/messages/zh-CN/protocol.json";
import chineseReference from "../../i18n/messages/zh-CN/reference.json";
import { cardOf, type LessonId, LESSONS } from "../../course/lesson/catalogue";
import { originOf } from "../../engine/model/bugs";
import { formerIds } from "../../ui/old-ids";
import { addressOf, describeEntry, ENTRIES } from "../index-entries";
import { EXAMPLE_ROUTES } from "../examples";
import { loadScenarioTexts } from "../load-scenario-texts";
import type { ScenarioText } from "../scenario-text";
import { findScenario, routeOfScenario } from "../scenarios";
import { type Article, loadArticles, termKey } from "../texts";
import { loadManualSections } from "./manual-sections";

export type Kind =
  | "page"
  | "drill"
  | "example"
  | "lesson"
  | "challenge"
  | "scenario"
  | "term"
  | "recipe"
  | "manual"
  | "index";
export type Localized = Record<Language, string>;

export type SearchDocument = {
  kind: Kind;
  route: string;
  title: Localized;
  text: Localized;
  /** Searched, but not shown. */
  keywords?: string;
  /** The lesson that this document is, or is a step of. */
  lesson?: LessonId;
  /** The page of the manual that this document is a section of. */
  page?: { id: string; title: Localized };
  bug?: string | undefined;
};

const LESSON_FILES = import.meta.glob<string>("./*/{en,zh-CN}.md", {
  base: "../../../../lessons/course",
  query: "?raw",
  import: "default",
});

const MESSAGES: Record<Language, Record<string, unknown>> = {
  en: { ...englishProtocol, ...englishReference },
  "zh-CN": { ...chineseProtocol, ...chineseReference },
};

function messageOf(language: Language, key: string): string | undefined {
  const message = MESSAGES[language][key];
  return typeof message === "string" ? message : undefined;
}

const localize = (text: (language: Language) => string): Localized => ({
  en: text("en"),
  "zh-CN": text("zh-CN"),
});

const plainText = (markdown: string): string =>
  markdown
    .replace(/^(```.*|\|[\s|:-]+\|)$/gm, "")
    .replace(/\[([^\]]+)\]\([^)]+\)/g, "$1")
    .replace(/^\* |\*\*|`|^\| | \|$/gm, "")
    .replace(/\s+/g, " ")
    .replace(/([。？！：；，]) /g, "$1")
    .trim();

const fromArticle = (kind: Kind, route: string, article: Article): SearchDocument => ({
  kind,
  route,
  title: localize((language) => article[language].title),
  text: localize((language) => plainText(article[language].paragraphs.join("\n"))),
});

/**
 * Returns a lesson's steps by name. Answer options are left out, because most are false, and so is
 * the practice, which is a template.
 */
function stepsOf(markdown: string): Map<string, { heading: string; text: string }> {
  const steps = new Map<string, { heading: string; text: string }>();
  for (const section of markdown.split(/^## /m).slice(1)) {
    const [head = "", ...lines] = section.split(/\r?\n/);
    const [, name = "", heading = ""] = /^([^\s:]+)(?:: (.*))?/.exec(head) ?? [];
    const prose = lines.filter((line) => !/^(@|[-+=>] |### )/.test(line)).join("\n");
    if (name !== "practice")
      steps.set(name, { heading: plainText(heading), text: plainText(prose) });
  }
  return steps;
}

async function lessonDocuments(lesson: LessonId): Promise<SearchDocument[]> {
  const load = async (language: Language) =>
    stepsOf((await LESSON_FILES[`./${lesson}/${language}.md`]?.()) ?? "");
  const [english, chinese] = await Promise.all([load("en"), load("zh-CN")]);
  const steps = { en: english, "zh-CN": chinese };

  const { title, about } = cardOf(lesson);
  const route = `#/lesson/${lesson}`;
  return [
    { kind: "lesson", lesson, route, title, text: about, keywords: lesson },
    ...Array.from(english.keys(), (name): SearchDocument => ({
      kind: "lesson",
      lesson,
      route: `${route}/${name}`,
      title: localize((language) => steps[language].get(name)?.heading ?? ""),
      text: localize((language) => steps[language].get(name)?.text ?? ""),
    })),
  ];
}

function scenarioDocuments(article: ScenarioText): SearchDocument[] {
  const scenario = findScenario(article.key);
  if (!scenario) return [];
  const { id, topic, bug } = scenario;
  const origin = bug === undefined ? undefined : originOf(bug);
  const issue = origin?.kind === "reported" ? `ZOOKEEPER-${origin.issue}` : "";
  const topics = LANGUAGES.map((language) => messageOf(language, `topic.${topic}`));
  const titles = article.moments.flatMap((moment) =>
    LANGUAGES.map((language) => moment[language].title),
  );
  const keywords = [id, ...formerIds(id), bug, issue, ...topics, ...titles].join("\n");

  // An excerpt starts at the first match, so it shows a moment only if the introduction has none.
  const text = localize((language) => {
    const moments = article.moments.flatMap((moment) => moment[language].paragraphs);
    const question = article.question?.[language] ?? "";
    return plainText([...article[language].paragraphs, question, ...moments].join("\n"));
  });
  return [{ ...fromArticle("scenario", routeOfScenario(scenario), article), text, keywords, bug }];
}

const indexDocuments = (): SearchDocument[] =>
  ENTRIES.map((entry) => {
    const describe = (language: Language) =>
      describeEntry(entry, (key) => messageOf(language, key));
    return {
      kind: "index",
      route: addressOf(entry),
      title: localize((language) => describe(language).name),
      text: localize((language) => describe(language).definition),
    };
  });

export async function loadDocuments(): Promise<SearchDocument[]> {
  const [pages, examples, terms, scenarios, recipes, manual, lessons] = await Promise.all([
    loadArticles("pages"),
    loadArticles("examples"),
    loadArticles("glossary"),
    loadScenarioTexts(),
    loadArticles("recipes"),
    loadManualSections(),
    Promise.all(LESSONS.map(lessonDocuments)),
  ]);
  return [
    ...lessons.flat(),
    ...examples.map((item) => fromArticle("example", EXAMPLE_ROUTES.get(item.key) ?? "", item)),
    ...terms.map((item) => fromArticle("term", `#/learn/glossary/${termKey(item)}`, item)),
    ...scenarios.flatMap(scenarioDocuments),
    ...recipes.map((item) => fromArticle("recipe", `#/learn/recipes/${item.key}`, item)),
    ...manual.map((section): SearchDocument => ({ kind: "manual", ...section })),
    ...CHALLENGES.map(({ address, title, about, keywords }): SearchDocument => ({
      kind: "challenge",
      route: address,
      title,
      text: about,
      keywords,
    })),
    ...pages.map((item) =>
      fromArticle(item.key.includes("drill/") ? "drill" : "page", `#/${item.key}`, item),
    ),
    ...indexDocuments(),
  ];
}
