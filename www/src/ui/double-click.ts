// Makes a double click do what one click does.

const CONTROLS = "button, a, [role^=menuitem]";

/**
 * Ignores a repeated click on a control that the click before has put under the pointer, and on one
 * with `data-once`. Any other control repeats, so that a user can step quickly.
 */
export function guardDoubleClicks(): void {
  let previous: Element | null = null;

  function onclick(event: MouseEvent): void {
    const control = event.target instanceof Element ? event.target.closest(CONTROLS) : null;
    const isAnother = control !== previous;
    if (event.detail > 0) previous = control;
    if (!control || event.detail < 2 || !(isAnother || control.hasAttribute("data-once"))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  addEventListener("click", onclick, true);
}
