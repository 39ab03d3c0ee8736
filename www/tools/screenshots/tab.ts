// A browser tab that finds controls by their messages, so that one script serves both languages.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { Locator, Page } from "playwright-core";

import type { LabApi } from "../../src/engine/model/api.ts";
import type { Key } from "../../src/i18n/keys.ts";
import { type Args, format, type Message } from "../../src/i18n/format.ts";
import type { Language } from "../../src/i18n/language.ts";
import { readMessages } from "../messages.ts";
import { IMAGES } from "./paths.ts";

export type LabWindow = { zablab: { lab: LabApi } };

/** The narrowest window that has the side panel. */
export const VIEWPORT = { width: 1280, height: 720 };
const LAZY_LOAD_MS = 1000;
/** Longer than the animation of a step. */
const STEP_MS = 600;
const MAX_PRESSES = 60;
const WEBP_QUALITY = 55;
const CONTROL_ROLES = ["link", "tab", "menuitem", "menuitemradio", "radio"] as const;

/** Opens a route of the built page, or a whole URL, as a new visitor. Motion is off by default. */
export type OpenTab = (address: string, options?: { hasMotion: boolean }) => Promise<Tab>;

export class Tab {
  readonly page: Page;
  readonly language: string;
  readonly #messages: Record<Key, Message>;

  constructor(page: Page, language: string) {
    this.page = page;
    this.language = language;
    this.#messages = readMessages(language as Language);
  }

  text(key: Key, args: Args = {}): string {
    return format(this.#messages[key], args, this.language);
  }

  /** The first button, link, tab or menu item with this label. */
  control(key: Key, within: Page | Locator = this.page): Locator {
    const label = { name: this.text(key), exact: true };
    const button = within.getByRole("button", label);
    return CONTROL_ROLES.reduce(
      (all, role) => all.or(within.getByRole(role, label)),
      button,
    ).first();
  }

  async choose(...keys: Key[]): Promise<void> {
    for (const key of keys) await this.control(key).click();
  }

  /** The first visible element with this message. */
  message(key: Key, args: Args = {}): Locator {
    return this.page.getByText(this.text(key, args)).filter({ visible: true }).first();
  }

  async pressUntil(key: string, target: Locator): Promise<void> {
    for (let count = 0; count < MAX_PRESSES; count += 1) {
      await this.page.keyboard.press(key);
      await this.page.waitForTimeout(STEP_MS);
      await this.finishAnimations();
      if (await target.isVisible()) return;
    }
    throw new Error(`${MAX_PRESSES} presses of ${key} did not show ${target.toString()}`);
  }

  field(key: Key, args: Args = {}): Locator {
    return this.page.getByLabel(this.text(key, args));
  }

  /** A server such as `s3`, or a client such as `c1`, on the stage. */
  host(name: string): Locator {
    return this.page.locator(`button[data-host=${name}]:visible`);
  }

  /** Chooses a control that saves a file, and returns the file's path. */
  async download(key: Key, directory: string): Promise<string> {
    const [file] = await Promise.all([this.page.waitForEvent("download"), this.choose(key)]);
    const path = join(directory, file.suggestedFilename());
    await file.saveAs(path);
    return path;
  }

  /** Playwright's own option would also finish the paused animations that hold elements in place. */
  async finishAnimations(): Promise<void> {
    await this.page.evaluate(async () => {
      await document.fonts.ready;
      await new Promise(requestAnimationFrame);
      for (const animation of document.getAnimations()) {
        const ends = animation.effect?.getComputedTiming().endTime !== Infinity;
        if (ends && animation.playState === "running") animation.finish();
      }
    });
  }

  /** Waits for the parts of the page that load on demand. */
  async settle(): Promise<void> {
    await this.page.waitForTimeout(LAZY_LOAD_MS);
    await this.finishAnimations();
  }

  /** Saves the window, or one element, as `docs/images/NAME.LANGUAGE.webp`. */
  async save(name: string, element?: Locator): Promise<void> {
    await element?.scrollIntoViewIfNeeded();
    await this.page.mouse.move(0, 0);
    await this.settle();
    const clip = await element?.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + scrollX, y: y + scrollY, width, height, scale: 1 };
    });
    const session = await this.page.context().newCDPSession(this.page);
    const options = { format: "webp", quality: WEBP_QUALITY, ...(clip && { clip }) } as const;
    const { data } = await session.send("Page.captureScreenshot", options);
    await writeFile(join(IMAGES, `${name}.${this.language}.webp`), data, "base64");
  }
}
