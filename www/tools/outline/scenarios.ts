// Collects where the scenarios are listed and recommended, from each topic's `en.md`.
import { GALLERY_ROWS, type StoryOutline, TOUR } from "../../src/course/stories/story-outline.ts";
import type { ScenarioEntry, ScenarioOutline, Topic } from "../../src/manual/scenario-topics.ts";
import {
  argumentsOf,
  inOrder,
  linesOf,
  located,
  oneOf,
  onlyArgumentsOf,
  type Placed,
  placeOf,
} from "./directives.ts";

/** A topic's `en.md`, and its scripts by their ids. */
export type TopicFiles = { topic: Topic; text: string; scripts: ReadonlyMap<string, string> };

/** A scenario's place in a row of the gallery, or among the recommendations of a lesson. */
type Listing = Placed & { list: string };

type Declaration = {
  entry: ScenarioEntry;
  row: Listing | undefined;
  /** The story that replaces this one. */
  mergedInto: string | undefined;
  recommendations: Listing[];
};

/** Throws an error that names the file and the scenario if a declaration is invalid. */
export function outlineScenarios(
  topics: readonly TopicFiles[],
  lessons: readonly string[],
): { stories: StoryOutline; scenarios: ScenarioOutline } {
  const all = topics.flatMap((files) => declarationsIn(files, lessons));
  checkReferences(all);

  const merged = all.flatMap(({ entry, mergedInto }) =>
    mergedInto === undefined ? [] : [[entry.id, mergedInto] as const],
  );
  const rows = all.flatMap(({ row }) => row ?? []);
  const recommendations = all.flatMap((one) => one.recommendations);
  return {
    stories: { rows: listsOf(GALLERY_ROWS, rows), merged: Object.fromEntries(merged) },
    scenarios: {
      entries: all.map(({ entry }) => entry),
      related: listsOf(lessons, recommendations),
    },
  };
}

function declarationsIn(files: TopicFiles, lessons: readonly string[]): Declaration[] {
  const file = `lessons/scenarios/${files.topic}/en.md`;
  const sections = files.text.split(/^## /m).slice(1);
  const declarations = sections.map((section) => {
    const [introduction = ""] = section.split(/^### /m);
    const [heading = "", ...lines] = linesOf(introduction);
    const [id = ""] = heading.split(":");
    return located(`${file}, "## ${id}"`, () => declarationOf(id, lines, files, lessons));
  });

  for (const id of files.scripts.keys()) {
    if (!declarations.some(({ entry }) => entry.id === id))
      throw new Error(`${file} has no section "## ${id}: TITLE" for the script ${id}.txt`);
  }
  return declarations;
}

function declarationOf(
  id: string,
  lines: readonly string[],
  { topic, scripts }: TopicFiles,
  lessons: readonly string[],
): Declaration {
  const script = scripts.get(id);
  if (script === undefined) throw new Error(`the script ${id}.txt does not exist`);

  const listing = (directive: string, lists: readonly string[], words: string[]): Listing => ({
    id,
    list: oneOf(lists, directive, words[0] ?? ""),
    place: placeOf(directive, words.slice(1)),
  });
  const only = (directive: string, lists: readonly string[]): Listing | undefined => {
    const words = onlyArgumentsOf(lines, directive);
    return words && listing(directive, lists, words);
  };
  const row = only("row", GALLERY_ROWS);
  const lesson = only("lesson", lessons);
  const others = argumentsOf(lines, "after").map((words) => listing("after", lessons, words));
  const recommendations = lesson ? [lesson, ...others] : others;

  const marks = Array.from(script.matchAll(/^mark (\S+)/gm), ([, mark = ""]) => mark);
  const opens = onlyArgumentsOf(lines, "opens");
  const entry: ScenarioEntry = {
    id,
    topic,
    lesson: lesson?.list,
    mark: opens && oneOf(["start", ...marks], "opens", opens.join(" ")),
    isObsolete: onlyArgumentsOf(lines, "obsolete") && true,
  };

  const mergedInto = onlyArgumentsOf(lines, "merged")?.join(" ");
  const isStory = lines.some((line) => line.startsWith("? "));
  if (row && !isStory) throw new Error('"@row" is for stories, which have a line "? QUESTION"');
  if (isStory && !row && mergedInto === undefined && id !== TOUR)
    throw new Error(`a story needs "@row" with one of ${GALLERY_ROWS.join(", ")}`);
  if (row && recommendations.length === 0)
    throw new Error('a story needs "@lesson" with the lesson that offers it');
  return { entry, row, mergedInto, recommendations };
}

function checkReferences(all: readonly Declaration[]): void {
  for (const { entry, mergedInto } of all) {
    const location = `lessons/scenarios/${entry.topic}/en.md, "## ${entry.id}"`;
    const first = all.find((other) => other.entry.id === entry.id)?.entry;
    if (first !== entry) throw new Error(`${location}: ${first?.topic} already has this id`);

    const hasTarget = all.some((other) => other.row && other.entry.id === mergedInto);
    if (mergedInto !== undefined && !hasTarget)
      throw new Error(`${location}: invalid "@merged ${mergedInto}": no such story is in a row`);
  }
}

function listsOf<Name extends string>(
  names: readonly Name[],
  listings: readonly Listing[],
): Record<Name, string[]> {
  const idsIn = (name: Name): string[] =>
    inOrder(listings.filter(({ list }) => list === name)).map(({ id }) => id);
  return Object.fromEntries(names.map((name) => [name, idsIn(name)])) as Record<Name, string[]>;
}
