// Shows menus, tooltips and notices above the rest of the page.

/**
 * Raises an element with a fixed position above all others, and returns a function that removes it.
 * The element may leave its parent, so a component must wrap it in one that Svelte can remove.
 */
export function showInTopLayer(element: HTMLElement): () => void {
  if ("showPopover" in HTMLElement.prototype) {
    element.popover = "manual";
    element.showPopover();
  } else if (isConfined(element)) {
    // The oldest supported browsers have no popovers, and rely on the element's z-index.
    (element.closest("dialog") ?? element.ownerDocument.body).append(element);
  }
  return () => element.remove();
}

/** True if an ancestor, and not the window, would determine the element's position or layer. */
function isConfined({ parentElement: parent }: HTMLElement): boolean {
  if (!parent) return false;
  const { containerType, contain, isolation } = getComputedStyle(parent);
  const confines = containerType !== "normal" || contain !== "none" || isolation === "isolate";
  return confines || isConfined(parent);
}
