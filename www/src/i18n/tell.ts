import type { Narration } from "../core/types";
import { captionFor, type Sentence } from "./caption";

export const tellIn = captionFor;
export const tell = (items: readonly Narration[]): Sentence =>
  captionFor({ servers: [], clients: [], flights: [] }, items);
