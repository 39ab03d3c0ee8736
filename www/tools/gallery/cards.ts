// Builds the cards of the stories and textbook examples, and the lessons' frames, in both languages.
import { loadMessages, type PlainKey, t } from "../../src/i18n/t.svelte";
import { CLASSIC_EXAMPLES, EXAMPLE_GROUPS } from "../../src/manual/examples";
import type { Card, CardRow, Covers, StoryCards } from "../../src/course/stories/cards";
import { findScenario } from "../../src/manual/scenarios";
import { STORIES, STORY_ROWS, TOUR } from "../../src/course/stories/stories";
import { type Article, loadArticles } from "../../src/manual/texts";
import { drawCover } from "./cover";
import { coverStatesOf, sourcesOf } from "./cover-states";
import { localize } from "./localize";
import { drawRecaps } from "./recaps";

/** `path` is the part of the route after `#/scenario/`. An example has its own title and note. */
type Entry = { path: string; example?: Article | undefined };

/** One error for each card that cannot be drawn. */
export const errors: Error[] = [];

/** "Zab in ten minutes" has twenty screens. */
const MINUTES_PER_SCREEN = 0.5;

/** The pictures need every story and lesson to be played, so a draft has none (tools/draft.ts). */
const hasPictures = import.meta.env.MODE !== "draft";

const storyCovers: Covers = {};
const exampleCovers: Covers = {};

// Messages and texts can be imported only while the plugin evaluates this module.
await loadMessages();
export const modules: Record<string, unknown> = {
  stories: await storyCards(),
  examples: await exampleRows(),
  "story-covers": storyCovers,
  "example-covers": exampleCovers,
  recaps: hasPictures ? await drawRecaps(errors) : {},
};

async function storyCards(): Promise<StoryCards> {
  const [tour] = await cardsOf([{ path: TOUR }]);
  const rows: CardRow[] = [];
  for (const name of Object.keys(STORY_ROWS) as (keyof typeof STORY_ROWS)[]) {
    const entries = STORY_ROWS[name].map((path) => ({ path }));
    rows.push(await rowOf(`gallery.row.${name}`, entries));
  }
  return { tour, rows };
}

async function exampleRows(): Promise<CardRow[]> {
  const articles = await loadArticles("examples");
  const rows: CardRow[] = [];
  for (const name of EXAMPLE_GROUPS) {
    const entries = Object.entries<string>(CLASSIC_EXAMPLES[name]).map(([key, path]) => ({
      path,
      example: articles.find((article) => article.key === key),
    }));
    const current = entries.filter(({ path }) => !findScenario(path)?.isObsolete);
    rows.push(await rowOf(`examples.${name}`, current));
  }
  return rows;
}

async function rowOf(title: PlainKey, entries: Entry[]): Promise<CardRow> {
  return { title: await localize(() => t(title)), cards: await cardsOf(entries) };
}

async function cardsOf(entries: Entry[]): Promise<Card[]> {
  const cards: Card[] = [];
  for (const entry of entries) {
    try {
      cards.push(await cardOf(entry));
    } catch (cause) {
      errors.push(new Error(`cannot draw the card of ${entry.path}: ${String(cause)}`, { cause }));
    }
  }
  return cards;
}

async function drawCovers(scenario: string): Promise<void> {
  const states = await coverStatesOf(scenario);
  const covers = STORIES.includes(scenario) ? storyCovers : exampleCovers;
  covers[scenario] ??= await localize(() => states.map(drawCover));
}

async function cardOf({ path, example }: Entry): Promise<Card> {
  const [scenario = ""] = path.split("/");
  const { text } = await sourcesOf(scenario);
  if (hasPictures) await drawCovers(scenario);

  // The tour's banner says what it covers.
  const question = scenario === TOUR ? null : text.question;
  const texts = await localize((language) => ({
    title: (example ?? text)[language].title,
    note: example?.[language].paragraphs[0] ?? question?.[language] ?? t("gallery.tour"),
  }));
  return {
    scenario,
    route: `#/scenario/${path}`,
    lesson: findScenario(scenario)?.lesson ?? "",
    minutes: Math.ceil(text.screens.length * MINUTES_PER_SCREEN),
    ...texts,
  };
}
