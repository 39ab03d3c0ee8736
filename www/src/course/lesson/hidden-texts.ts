// The texts of a step that a lesson keeps hidden at first. An address can ask for one after the
// step's name, as a search result does for the text that it quotes.

/** The explanation of a question or a task, the folded notes, and the note on the rule. */
export const HIDDEN_TEXTS = ["why", "notes", "rule"] as const;
export type HiddenText = (typeof HIDDEN_TEXTS)[number];
