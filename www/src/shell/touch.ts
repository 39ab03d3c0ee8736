// What a finger does besides tapping: resting on a button, and swiping over a text.
import type { Attachment } from "svelte/attachments";

const LONG_MS = 500;
const SWIPE_PX = 48;

/** A button that does more when it is pressed for long, or with Shift. */
export const pressing = (press: (more: boolean) => unknown): Attachment<HTMLElement> => (button) => {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isDone = false;
  const stop = (): void => clearTimeout(timer);
  button.onpointerdown = (event) => {
    isDone = false;
    if (event.button !== 0) return;
    timer = setTimeout(() => {
      isDone = true;
      press(true);
    }, LONG_MS);
  };
  button.onpointerup = button.onpointerleave = button.onpointercancel = stop;
  button.oncontextmenu = (event) => event.preventDefault();
  // A click without a count comes from a key.
  button.onclick = ({ detail, shiftKey }) => { if (!isDone || detail === 0) press(shiftKey); };
  return stop;
};

/** To the left is onwards, as one turns a page. */
export const swiping = (swipe: (onwards: boolean) => unknown): Attachment<HTMLElement> => (text) => {
  let from = 0;
  text.onpointerdown = ({ clientX }) => { from = clientX; };
  text.onpointerup = ({ clientX, pointerType }) => {
    if (pointerType === "touch" && Math.abs(clientX - from) > SWIPE_PX) swipe(clientX < from);
  };
};
