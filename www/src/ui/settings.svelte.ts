// User preferences, saved in local storage if it is available. See also i18n/language-preference.ts.
import { MediaQuery } from "svelte/reactivity";

import { readText, removeStored, writeText } from "../engine/model/storage/browser-storage";

export const THEMES = ["auto", "light", "dark"] as const;
export type Theme = (typeof THEMES)[number];

export const TEXT_SIZES = ["normal", "large", "larger"] as const;
export type TextSize = (typeof TEXT_SIZES)[number];

const STORAGE_KEY = "zablab.settings";

/** The stored format. Fields may be added, but not renamed. */
type Saved = {
  theme: Theme;
  textSize: TextSize;
  /** Reduce motion. */
  calm: boolean;
  heartbeats: boolean;
  /** Play narrates every message instead of the beats. */
  everyMessage: boolean;
  /** Show the stage without the protocol's names. */
  simple: boolean;
  /** Enable single-letter shortcuts. */
  letters: boolean;
  /** In rem. */
  inspectorWidth: number;
  inspectorFolded: boolean;
  /** Show the rule under the evidence of a step. */
  ruleOpen: boolean;
  /** In rem. */
  consoleHeight: number;
};

const DEFAULTS: Saved = {
  theme: "auto",
  textSize: "normal",
  calm: false,
  heartbeats: false,
  everyMessage: false,
  simple: false,
  letters: true,
  inspectorWidth: 20,
  inspectorFolded: true,
  ruleOpen: false,
  consoleHeight: 12,
};

export class Settings {
  #saved = $state.raw<Saved>(load());
  readonly #systemReducesMotion = new MediaQuery("prefers-reduced-motion: reduce");

  readonly theme = $derived(this.#saved.theme);
  readonly textSize = $derived(this.#saved.textSize);
  readonly heartbeats = $derived(this.#saved.heartbeats);
  readonly everyMessage = $derived(this.#saved.everyMessage);
  readonly simple = $derived(this.#saved.simple);
  readonly letters = $derived(this.#saved.letters);
  readonly inspectorWidth = $derived(this.#saved.inspectorWidth);
  readonly inspectorFolded = $derived(this.#saved.inspectorFolded);
  readonly ruleOpen = $derived(this.#saved.ruleOpen);
  readonly consoleHeight = $derived(this.#saved.consoleHeight);
  /** The page's own "reduce motion" option. */
  readonly calm = $derived(this.#saved.calm);

  constructor() {
    this.#apply();
  }

  /** True if the page's option or the operating system asks for reduced motion. */
  get reduced(): boolean {
    return this.calm || this.#systemReducesMotion.current;
  }

  set<K extends keyof Saved>(key: K, value: Saved[K]): void {
    this.#saved = { ...this.#saved, [key]: value };
    this.#apply();
    // Another tab may have changed other settings since this one was loaded.
    writeText("browser", STORAGE_KEY, JSON.stringify({ ...stored(), [key]: value }));
  }

  /** Deletes the settings, the course progress, the answers and the drafts. The open run stays. */
  clearStorage(): void {
    removeStored("browser", "zablab.");
    for (const prefix of ["zablab.work.", "zablab.draft", "zablab.codes"])
      removeStored("tab", prefix);
    this.#saved = DEFAULTS;
    this.#apply();
  }

  #apply(): void {
    applyTheme(this.theme);
    document.documentElement.dataset["textSize"] = this.textSize;
  }
}

/** Sets the theme of this document without changing the user's saved setting. */
export function applyTheme(theme: Theme): void {
  const { dataset } = document.documentElement;
  if (theme === "auto") delete dataset["theme"];
  else dataset["theme"] = theme;
}

function stored(): Record<string, unknown> {
  try {
    return { ...(JSON.parse(readText("browser", STORAGE_KEY) ?? "{}") as object) };
  } catch {
    return {};
  }
}

/** Reads the saved settings. A missing or invalid field gets its default. */
function load(): Saved {
  const fields = stored();
  const valid = Object.entries(DEFAULTS).map(([key, fallback]) => {
    return [key, typeof fields[key] === typeof fallback ? fields[key] : fallback];
  });
  const saved = Object.fromEntries(valid) as Saved;
  if (!THEMES.includes(saved.theme)) saved.theme = DEFAULTS.theme;
  if (!TEXT_SIZES.includes(saved.textSize)) saved.textSize = DEFAULTS.textSize;
  return saved;
}
