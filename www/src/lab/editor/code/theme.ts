// The look of the script editor. It is inside a shadow root, so only inherited properties reach it.
import { EditorView } from "@codemirror/view";

const WARNING = "var(--muted)";
const ERROR = "var(--danger)";

export const theme = EditorView.theme({
  "&": { height: "100%", fontSize: "var(--code-size)" },
  "&.cm-focused": { outline: "none" },
  "&.cm-focused .cm-gutters": { boxShadow: "inset 0.1875rem 0 var(--ring)" },
  "& *": { fontVariantLigatures: "none !important" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.75" },
  "& .cm-content": { padding: "0.75rem 0 6rem", caretColor: "var(--text)" },
  ".cm-line": { padding: "0 0.75rem" },
  "& .cm-gutters": { border: "0", background: "var(--surface)", color: "var(--muted)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "2.5rem" },
  ".keyword": { color: "var(--link)", fontWeight: "700" },
  ".string": { color: "var(--ok)", unicodeBidi: "isolate" },
  ".comment": { color: "var(--muted)", unicodeBidi: "isolate" },
  ".error-line": { background: "var(--danger-bg)" },
  ".warning-line": { background: "var(--spot)" },
  ".error-word": { textDecoration: `underline wavy ${ERROR}`, textUnderlineOffset: "0.25em" },
  ".warning-word": { textDecoration: `underline wavy ${WARNING}`, textUnderlineOffset: "0.25em" },
  ".diagnostic": { padding: "0.375rem 0.75rem", whiteSpace: "normal" },
  ".diagnostic div": {
    display: "flex",
    flexWrap: "wrap",
    alignItems: "center",
    gap: "0.375rem 0.75rem",
    padding: "0.375rem 0.375rem 0.375rem 0.75rem",
    border: `1px solid ${WARNING}`,
    borderRadius: "var(--r-m)",
    font: "var(--t-14) / 1.5 var(--font)",
  },
  ".diagnostic.error div": { borderColor: ERROR },
  ".diagnostic p": { flex: "1 1 12rem", margin: "0.25rem 0" },
  ".diagnostic code": { display: "inline-block", font: "600 var(--t-13) var(--mono)" },
  ".diagnostic button": {
    minHeight: "var(--control)",
    padding: "0 0.875rem",
    border: "1px solid var(--peg)",
    borderRadius: "0.625rem",
    background: "var(--surface)",
    color: "var(--text)",
    font: "600 var(--t-14) var(--font)",
    cursor: "pointer",
  },
  "& .cm-tooltip": {
    border: "1px solid var(--peg)",
    borderRadius: "var(--r-s)",
    background: "var(--surface)",
    overflow: "hidden",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0.25rem 0.625rem" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    background: "var(--groove)",
    color: "var(--text)",
  },
  ".cm-completionDetail": { marginLeft: "1rem", color: "var(--muted)", fontStyle: "normal" },
});
