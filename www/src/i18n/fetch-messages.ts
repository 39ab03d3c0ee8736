// Fetches messages. The early script uses this module, so it must not import Svelte.
import parts from "messages:index";

import type { Message } from "./format";
import type { Language } from "./language";

export type Catalogue = { readonly [key: string]: Message };

/**
 * The build joins the message files of a language into these parts (tools/messages.ts):
 *
 * - `first-view` is loaded before anything is shown.
 * - `remainder` follows. In the first view, it would delay a slow visit by 0.3 s.
 * - `findings` is used only by the log reader.
 */
export type Part = "first-view" | "remainder" | "findings";

export async function fetchMessages(language: Language, part: Part): Promise<Catalogue> {
  return (await parts[`${language}/${part}`]()).default;
}
