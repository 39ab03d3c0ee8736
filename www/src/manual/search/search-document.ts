// A place that the search can find.
import type { Language } from "../../i18n/language";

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
  | "developer"
  | "index";
export type Localized = Record<Language, string>;

/** A text, and the address that shows it. */
export type Quote = { route: string; text: string };

export type SearchDocument = {
  kind: Kind;
  route: string;
  title: Localized;
  text: Localized;
  /** The parts of `text`, if `route` does not show all of it. */
  passages?: Record<Language, Quote[]>;
  /** For the beginning of a lesson or a scenario, its id, which names its subject. */
  name?: string;
  /** Searched, but not shown. */
  keywords?: string;
  /** The question that a lesson or a story answers. */
  question?: Localized | undefined;
  /** Shared by the parts of one lesson, story or page of the manual. */
  group?: string;
  /** The title of that lesson, story or page. */
  parent?: Localized;
  /** The code in a section of the manual, such as keys, commands and messages. */
  codeSpans?: string[];
  /** The code that heads such a section, or a row of its tables. */
  definedNames?: string[];
  bug?: string | undefined;
};
