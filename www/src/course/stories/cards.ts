// The cards of stories and textbook examples. The build makes them from the runs (tools/gallery).
import type { Language } from "../../i18n/language";
import type { Mark, Size } from "../../stage/pieces/marks";

export const COVER: Size = { width: 320, height: 150 };

export type CardText = {
  title: string;
  /** A story's question, or the description of an example. */
  note: string;
};

export type Card = {
  scenario: string;
  route: string;
  /** The lesson that explains the scenario. */
  lesson: string;
  /** The time that the scenario takes to read. */
  minutes: number;
} & Record<Language, CardText>;

export type CardRow = { title: Record<Language, string>; cards: Card[] };

/** `tour` is missing only on the development server, which leaves out cards that it cannot draw. */
export type StoryCards = { tour: Card | undefined; rows: CardRow[] };

/** For each scenario, one picture of the size `COVER` for each of its cover screens. */
export type Covers = Record<string, Record<Language, Mark[][]>>;

/** For each lesson, the frames on which it ends. They have the size `COVER`. */
export type Recaps = Record<
  string,
  ({ step: string } & Record<Language, { line: string; marks: Mark[] }>)[]
>;
