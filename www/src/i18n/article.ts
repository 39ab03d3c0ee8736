import type { Language } from "./language";

export type Content = { title: string; paragraphs: string[] };

/** A text in every language. */
export type Article = { key: string } & Record<Language, Content>;
