// A lesson's texts as typed parts. The build resolves their names (tools/lessons).
import { getContext, setContext } from "svelte";

import type { Host } from "../../engine/types";
import { parseMarkup } from "../../i18n/markup";
import type { Part, RichPart } from "../../i18n/parts";

/** A name in a practice problem, whose run exists only in the page. It may have placeholders. */
export type DrawnName =
  | { is: "drawn-host"; name: string }
  | { is: "drawn-zxid"; epoch: string; counter: string };

export type Template = RichPart<string | DrawnName>;

/** The paragraphs, headings and labels that have a name, each with its parts. */
export type ResolvedTexts = {
  steps: [text: string, parts: RichPart[]][];
  practice: [text: string, parts: Template[]][];
};

/** The parts of the texts that have a name. */
export type Prose = ReadonlyMap<string, readonly RichPart[]>;

export const partsIn = (prose: Prose | undefined, text: string): readonly RichPart[] =>
  prose?.get(text) ?? parseMarkup(text);

/** Returns the prose of one practice problem. `fill` replaces the placeholders in a text. */
export function drawnProse(
  templates: ResolvedTexts["practice"],
  fill: (text: string) => string,
  hostNamed: (name: string) => Host | undefined,
): Prose {
  function nameOf(drawn: DrawnName): Part {
    if (drawn.is === "drawn-host") {
      const text = fill(drawn.name);
      const host = hostNamed(text);
      return host ? { is: "host", host, text } : text;
    }

    const [epoch, counter] = [fill(drawn.epoch), fill(drawn.counter)];
    const zxid = { epoch: Number(epoch), counter: Number(counter) };
    return { is: "zxid", zxid, text: `${epoch}:${counter}` };
  }

  function partOf(template: Template): RichPart {
    if (typeof template === "string") return fill(template);
    if ("parts" in template) return { ...template, parts: template.parts.map(partOf) };
    return nameOf(template);
  }

  return new Map(templates.map(([text, parts]) => [fill(text), parts.map(partOf)]));
}

const KEY = Symbol("prose");

/** Gives the texts inside the calling component their names. */
export const setProse = (prose: () => Prose): void => void setContext(KEY, prose);

export const getProse = (): (() => Prose) | undefined => getContext(KEY);
