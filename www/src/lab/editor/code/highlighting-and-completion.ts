// Highlighting and completion for scripts, from the words that the simulator reports.
import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  moveCompletionSelection,
  selectedCompletion,
} from "@codemirror/autocomplete";
import type { Extension } from "@codemirror/state";
import { Decoration, type EditorView, keymap, MatchDecorator, ViewPlugin } from "@codemirror/view";

import type { ScriptWord, ScriptWordKind } from "../../../engine/types";

/** The header and the revision, which are dimmed like comments because they need no editing. */
const PREAMBLE = /^(zablab script|given revision) \d+/;
/** A comment, a line of the preamble, a string, a path or a word. */
const TOKEN =
  /[#＃].*|^(?:zablab script|given revision) \d+|"(?:\\.|[^"\\])*"?|“[^”]*”?|\/[^\s",;(){}#]*|[A-Za-z][\w-]*/g;
const HIGHLIGHTED: readonly ScriptWordKind[] = ["command", "operation", "keyword"];
const PREDICATE = /\b(expect|until|goal|predict|fail|advise)\s/;

/** Returns the kinds of words that can follow the start of a line. */
function kindsAfter(before: string): ScriptWordKind[] {
  if (/^\s*$/.test(before)) return ["command"];
  if (/^\s*given\s+$/.test(before)) return ["setting"];
  if (/^\s*[\w-]+\s*[:：]\s*$/.test(before)) return ["operation"];
  return PREDICATE.test(before) ? ["function", "constant", "keyword"] : ["constant", "keyword"];
}

export function highlighting(words: readonly ScriptWord[]): Extension {
  const known = new Set(words.map(({ kind, text }) => `${kind} ${text}`));
  const classOf = ({ 0: token, index, input }: RegExpExecArray): string | null => {
    if (/^[#＃]/.test(token) || PREAMBLE.test(token)) return "comment";
    if (/^["“/]/.test(token)) return "string";
    const isKeyword = kindsAfter(input.slice(0, index)).some(
      (kind) => HIGHLIGHTED.includes(kind) && known.has(`${kind} ${token}`),
    );
    return isKeyword ? "keyword" : null;
  };
  const matcher = new MatchDecorator({
    regexp: TOKEN,
    decoration: (match) => {
      const name = classOf(match);
      return name === null ? null : Decoration.mark({ class: name });
    },
  });
  return ViewPlugin.define(
    (view) => ({
      decorations: matcher.createDeco(view),
      update(update) {
        // After a change outside the viewport, `updateDeco` would keep the old positions.
        if (update.docChanged || update.viewportChanged)
          this.decorations = matcher.createDeco(update.view);
      },
    }),
    { decorations: ({ decorations }) => decorations },
  );
}

function complete(
  words: readonly ScriptWord[],
  context: CompletionContext,
): CompletionResult | null {
  const line = context.state.doc.lineAt(context.pos);
  const { from, text: typed } = context.matchBefore(/[\w-]+/) ?? { from: context.pos, text: "" };
  const before = line.text.slice(0, from - line.from);
  const kinds = kindsAfter(before);
  const isInText = /[#＃]|\/\S*$/.test(before) || before.split('"').length % 2 === 0;
  const isWanted =
    typed === "" ? kinds[0] === "setting" || kinds[0] === "operation" : !/^\d/.test(typed);
  if (isInText || !(isWanted || context.explicit)) return null;
  const options = words
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ text, kind, example }) => ({
      label: text,
      apply: kind === "function" ? `${text}(` : text,
      ...(example === null ? {} : { detail: example, boost: 30 - text.length }),
    }));
  return { from, options };
}

/** Accepts the selected completion, or else the first one. Without a list, Tab moves the focus. */
function acceptWithTab(view: EditorView): boolean {
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

export function completion(words: readonly ScriptWord[]): Extension {
  return [
    // Nothing is preselected, so that Enter after a finished line starts a new one.
    autocompletion({
      override: [(context) => complete(words, context)],
      selectOnOpen: false,
      icons: false,
    }),
    keymap.of([{ key: "Tab", run: acceptWithTab }]),
  ];
}
