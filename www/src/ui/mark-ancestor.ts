// Lets a style depend on an element's descendants. Firefox 115 lacks `:has()`.
import type { Attachment } from "svelte/attachments";

/**
 * Gives the closest ancestor that matches `selector` the attribute `data-has-NAME`, for as long as
 * the element exists. The attribute's value counts such elements.
 */
export function markAncestor(selector: string, name: string): Attachment {
  const attribute = `data-has-${name}`;
  return (element) => {
    const ancestor = element.closest(selector);
    if (!ancestor) return undefined;
    addToCount(ancestor, attribute, 1);
    return () => addToCount(ancestor, attribute, -1);
  };
}

function addToCount(element: Element, attribute: string, change: number): void {
  const count = Number(element.getAttribute(attribute)) + change;
  if (count > 0) element.setAttribute(attribute, String(count));
  else element.removeAttribute(attribute);
}
