// Says that text did not fit into a field. It has inline styles, which keep it out of the first view's sheet.
import { t } from "../i18n/t.svelte";
import { showInTopLayer } from "./top-layer";

/** `tooLong` is about the inserted text alone, and the others are about the field's whole text. */
export type LengthNotice = { is: "tooLong" | "overflow" | "full"; length: number; max: number };

const STYLE = `position: fixed; z-index: 100;
  inset: 4rem 1rem auto; width: fit-content; margin-inline: auto;
  padding: 0.75rem 1rem; border: 1px solid var(--danger); border-radius: var(--r-m);
  background: var(--danger-bg); color: var(--text); font-size: var(--t-14)`;

let shown: HTMLElement | undefined;

/** Shows the message until the next click or key press. */
export function showLengthNotice(field: Element, { is, length, max }: LengthNotice): void {
  shown?.remove();
  const message = (shown = document.createElement("p"));
  message.setAttribute("role", "alert");
  message.style.cssText = STYLE;
  message.textContent = t(`paste.${is}`, { length, max });
  // Outside a modal dialog, screen readers would ignore the message.
  (field.closest("dialog") ?? document.body).append(message);
  showInTopLayer(message);
  for (const type of ["pointerdown", "keydown"]) {
    addEventListener(type, () => message.remove(), { capture: true, once: true });
  }
}
