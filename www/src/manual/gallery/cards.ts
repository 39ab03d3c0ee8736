// The cards of the gallery. The build draws their pictures from the runs (tools/gallery).
import type { Language } from "../../i18n/language";
import type { Mark, Size } from "../../stage/pieces/marks";

export const COVER: Size = { width: 320, height: 150 };

export type CardContent = {
  title: string;
  /** The line under the title. */
  note: string;
  /** One picture for each cover moment, of the size `COVER`. */
  covers: Mark[][];
};

export type Card = { scenario: string; route: string } & Record<Language, CardContent>;

export type CardRow = { title: Record<Language, string>; cards: Card[] };

/** `tour` is missing only on the development server, which leaves out cards that it cannot draw. */
export type StoryCards = { tour: Card | undefined; rows: CardRow[] };
