// On its page or in an embed, a story's picture is only looked at. Its pieces are images with a
// name, instead of buttons.
import { getContext, setContext } from "svelte";

const KEY = Symbol("plain picture");

/** Applies to all views inside the calling component. */
export const setPlainPicture = (): void => void setContext(KEY, true);

export const isPlainPicture = (): boolean => getContext(KEY) === true;

/** The tag and the attributes of a piece that can be selected. A pointer can select a plain one. */
export const pieceElement = (isPlain: boolean, isSelected: boolean | undefined) =>
  isPlain
    ? ({ tag: "div", attributes: { role: "img" } } as const)
    : ({ tag: "button", attributes: { type: "button", "aria-pressed": isSelected } } as const);
