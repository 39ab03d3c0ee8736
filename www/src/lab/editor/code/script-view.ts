// The CodeMirror editor for scripts.
import { history, historyKeymap, insertNewline, standardKeymap } from "@codemirror/commands";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";

import type { Diagnostic, ScriptWord } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { SCRIPT_LENGTH_MAX } from "../../../ui/paste-limit";
import { diagnostics, setDiagnostics } from "./diagnostics";
import { completion, highlighting } from "./highlighting-and-completion";
import { theme } from "./theme";

/** This much room stays below the cursor, so that an error in its line is in view. */
const DIAGNOSTIC_HEIGHT_PX = 90;

type Options = {
  text: string;
  words: readonly ScriptWord[];
  oninput: (text: string) => void;
  /** Applies the fix of a line (1-based). */
  onfix: (line: number) => void;
};

/**
 * Keeps the browser from replacing a selection itself. Chromium would copy the old text's colors
 * into a `style` attribute of the new text, which the content security policy forbids.
 */
function replaceSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (view.state.selection.main.empty) return false;

  if (inputType === "insertText" && data !== null) {
    const options = { userEvent: "input.type", scrollIntoView: true };
    view.dispatch(view.state.replaceSelection(data), options);
    return true;
  }

  // An input method's text cannot be canceled, so the browser inserts it into the emptied place.
  if (inputType === "insertCompositionText" && !view.composing)
    view.dispatch(view.state.replaceSelection(""), { userEvent: "input.type" });
  return false;
}

export class ScriptView {
  readonly #view: EditorView;
  #hasBeenFocused = false;
  /** Whether the user has typed since the diagnostics were last set. */
  #hasTyped = false;

  constructor(host: HTMLElement, { text, words, oninput, onfix }: Options) {
    // In a shadow root, CodeMirror uses a constructed style sheet. In the document it would add a
    // <style> element, which the content security policy forbids.
    const root = host.attachShadow({ mode: "open" });
    this.#view = new EditorView({
      root,
      parent: root,
      doc: text,
      selection: { anchor: text.length },
      extensions: [
        theme,
        lineNumbers(),
        history(),
        highlighting(words),
        completion(words),
        diagnostics(onfix),
        keymap.of([{ key: "Enter", run: insertNewline }, ...standardKeymap, ...historyKeymap]),
        EditorState.phrases.of({ Completions: t("script.completions") }),
        // Repeated pastes stop growing a script that is already reported as too large.
        EditorState.changeFilter.of(
          ({ newDoc, startState }) =>
            newDoc.length <= Math.max(2 * SCRIPT_LENGTH_MAX, startState.doc.length),
        ),
        EditorView.domEventHandlers({ beforeinput: replaceSelection }),
        EditorView.lineWrapping,
        EditorView.scrollMargins.of(() => ({ bottom: DIAGNOSTIC_HEIGHT_PX })),
        EditorView.contentAttributes.of({ "aria-label": t("editor.script"), tabindex: "0" }),
        EditorView.updateListener.of((update) => {
          this.#hasBeenFocused ||= update.view.hasFocus;
          const isTyped = update.transactions.some((it) => !it.isUserEvent("setup"));
          if (!update.docChanged || !isTyped) return;
          this.#hasTyped = true;
          oninput(update.state.doc.toString());
        }),
      ],
    });
  }

  /** Replaces only the part that differs, which preserves the cursor and the undo history. */
  setText(text: string): void {
    const old = this.#view.state.doc.toString();
    if (old === text) return;
    let from = 0;
    while (from < old.length && old[from] === text[from]) from += 1;
    const room = Math.min(old.length, text.length) - from;
    let tail = 0;
    while (tail < room && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
    const changes = { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
    this.#view.dispatch({ changes, userEvent: "setup" });
  }

  setDiagnostics(found: readonly Diagnostic[]): void {
    // New diagnostics must not push the line that is being typed out of view.
    this.#view.dispatch({ effects: setDiagnostics.of(found), scrollIntoView: this.#hasTyped });
    this.#hasTyped = false;
  }

  goToLine(number: number): void {
    const { doc } = this.#view.state;
    const anchor = doc.line(Math.min(number, doc.lines)).to;
    const effects = EditorView.scrollIntoView(anchor, { y: "center" });
    this.#view.dispatch({ selection: { anchor }, effects });
    this.#view.focus();
  }

  /** Inserts a line after the cursor's line. Settings go to the `given` lines, commands after them. */
  insertLine(text: string): void {
    const { doc, selection } = this.#view.state;
    const lines = [...doc.iterLines()];
    const lastGiven = lines.findLastIndex((line) => /^\s*(given|zablab)\s/.test(line)) + 1;
    const cursor = doc.lineAt(selection.main.head).number;
    const isPlaced = this.#hasBeenFocused && cursor > lastGiven;
    const after = text.startsWith("given ") ? lastGiven : isPlaced ? cursor : doc.lines;
    const line = doc.line(Math.max(1, after));
    const changes =
      after === 0
        ? { from: 0, insert: `${text}\n` }
        : { from: line.to, insert: line.text.trim() === "" ? text : `\n${text}` };
    const anchor = changes.from + changes.insert.trimEnd().length;
    this.#view.dispatch({ changes, selection: { anchor }, scrollIntoView: true });
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }
}
