/** Raises an element above all others. Safari 16 has no Popover API and relies on the element's z-index. */
export function showInTopLayer(element: HTMLElement): void {
  if (!("showPopover" in HTMLElement.prototype)) return;
  element.popover = "manual";
  element.showPopover();
}
