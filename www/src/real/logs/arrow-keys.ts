// Keyboard navigation in the reader's lists and in its chart.

/** Moves the focus among the buttons of a group that has one tab stop. Returns the new button. */
export function moveFocus(event: KeyboardEvent, group?: Element): HTMLButtonElement | undefined {
  // With a modifier, the arrow keys belong to the browser.
  if (event.altKey || event.ctrlKey || event.metaKey) return undefined;
  const buttons = [...(group?.querySelectorAll("button") ?? [])];
  const index = buttons.findIndex((button) => button === event.currentTarget);
  const target = buttons[indexAfterKey(event, index, buttons.length)];
  if (!target) return undefined;
  event.preventDefault();
  target.focus();
  return target;
}

/** Returns the index to which a key moves in a list. It may lie outside the list. */
function indexAfterKey({ key }: KeyboardEvent, index: number, length: number): number {
  if (key === "ArrowUp" || key === "ArrowLeft") return index - 1;
  if (key === "ArrowDown" || key === "ArrowRight") return index + 1;
  if (key === "Home") return 0;
  if (key === "End") return length - 1;
  return -1;
}
