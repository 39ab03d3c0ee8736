// Builds the search's documents from the files that the pages themselves show.
import { CHALLENGES } from "../../course/outline/challenges";
import { type Language, LANGUAGES } from "../../i18n/language";
import englishProtocol from "../../../../messages/en/protocol.json";
import englishReference from "../../../../messages/en/reference.json";
import chineseProtocol from "../../../../messages/zh-CN/protocol.json";
import chineseReference from "../../../../messages/zh-CN/reference.json";
import { cardOf, type LessonId, LESSONS } from "../../course/lesson/catalogue";
import { originOf } from "../../engine/model/setups/bugs";
import { formerIds } from "../../ui/old-ids";
import { addressOf, describeEntry, ENTRIES } from "../index-entries";
import { EXAMPLE_ROUTES } from "../examples";
import { loadScenarioTexts } from "../load-scenario-texts";
import type { ScenarioText } from "../../course/stories/scenario-text";
import { findScenario, hasTooManyClients, routeOfScenario } from "../scenarios";
import { type Article, loadArticles, termKey } from "../texts";
import { loadManualSections } from "./manual-sections";
import { plainText } from "./plain-text";
import type { Kind, Localized, Quote, SearchDocument } from "./search-document";
import { stepsOf } from "./step-texts";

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

const fromArticle = (kind: Kind, route: string, article: Article): SearchDocument => ({
  kind,
  route,
  title: localize((language) => article[language].title),
  text: localize((language) => plainText(article[language].paragraphs.join("\n"))),
});

async function lessonDocuments(lesson: LessonId): Promise<SearchDocument[]> {
  const load = async (language: Language) =>
    stepsOf((await LESSON_FILES[`./${lesson}/${language}.md`]?.()) ?? "");
  const [english, chinese] = await Promise.all([load("en"), load("zh-CN")]);
  const steps = { en: english, "zh-CN": chinese };

  const { title, about } = cardOf(lesson);
  const route = `#/lesson/${lesson}`;
  function passagesOf(name: string, language: Language): Quote[] {
    return (steps[language].get(name)?.passages ?? []).map(({ hidden, text }) => ({
      route: hidden ? `${route}/${name}/${hidden}` : `${route}/${name}`,
      text,
    }));
  }

  return [
    { kind: "lesson", route, title, text: about, name: lesson, keywords: lesson },
    ...Array.from(english.keys(), (name): SearchDocument => ({
      kind: "lesson",
      group: route,
      parent: title,
      // A lesson's title is a question, which its summary answers.
      question: name === "end" ? title : undefined,
      keywords: LANGUAGES.map((language) => steps[language].get(name)?.answer).join("\n"),
      route: `${route}/${name}`,
      title: localize((language) => steps[language].get(name)?.heading ?? ""),
      text: localize((language) =>
        passagesOf(name, language)
          .map(({ text }) => text)
          .join("\n"),
      ),
      passages: { en: passagesOf(name, "en"), "zh-CN": passagesOf(name, "zh-CN") },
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
  const route = routeOfScenario(scenario);
  const introduction: SearchDocument = {
    ...fromArticle("scenario", route, article),
    name: id,
    question: article.question ?? undefined,
    keywords: [id, ...formerIds(id), bug, issue, ...topics].join("\n"),
    bug,
  };

  const screens = article.screens.map((screen) => ({
    ...fromArticle("scenario", `${route}/${screen.key}`, screen),
    group: route,
    parent: introduction.title,
    bug,
  }));
  // A scenario that the lab cannot play has only an entry in the list.
  if (hasTooManyClients(scenario)) return [introduction];
  return [introduction, ...screens];
}

/** The title is a false claim, so it must not appear without its label. */
const misconceptionDocument = (article: Article): SearchDocument => ({
  ...fromArticle("page", `#/learn/misconceptions/${article.key}`, article),
  title: localize(
    (language) => `${messageOf(language, "ref.misconception")}: “${article[language].title}”`,
  ),
});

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
  const [pages, misconceptions, examples, terms, scenarios, recipes, manual, lessons] =
    await Promise.all([
      loadArticles("pages"),
      loadArticles("misconceptions"),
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
    ...misconceptions.map(misconceptionDocument),
    ...manual,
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
