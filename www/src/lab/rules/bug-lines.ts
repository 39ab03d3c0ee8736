// The lines that each injected bug changes.
import { BUG_DEFINITIONS } from "../../engine/bug-definitions";
import type { LineId } from "./listings";

export type Change = {
  /** The lines whose wrong form is the message `wrong.BUG.LINE`. */
  wrong?: readonly LineId[];
  /** If the bug reorders the `wrong` lines: the line that runs in the place of each. */
  order?: readonly LineId[];
  /** The lines that are never shown as having run. */
  untraced?: readonly LineId[];
};

const DEFINITIONS: { readonly [bug: string]: { lines: Change } } = BUG_DEFINITIONS;

/** Undefined for an unknown bug, which may change any line. */
export const changeOf = (bug: string): Change | undefined => DEFINITIONS[bug]?.lines;
