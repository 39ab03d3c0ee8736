// What passes between an embed and the page around it: docs/learn/embedding.md. Errors are for programmers, and in English.
import { type Language, languageOf } from "../i18n/language";
import { routeOf } from "../shell/route";
import { type Theme, THEMES } from "../shell/settings.svelte";

const VERSION = 1;
const STEPS_MAX = 1_000;

export type Command =
  | { do: "play" | "pause" }
  | { do: "seek"; position: number }
  | { do: "step"; by: number }
  | { do: "goto"; to: string | null; step: number | null }
  | { do: "setLang"; lang: Language }
  | { do: "setTheme"; theme: Theme };

export type News =
  | { is: "ready"; position: number; bugs: string[] }
  | { is: "event"; position: number; at_us: number; text: string; broken: string[] }
  | { is: "step"; lesson: string; step: number; steps: number }
  | { is: "answered"; lesson: string; question: string; said: string; answer: string }
  | { is: "error"; message: string };

const isWhole = (value: unknown, min: number, max = Number.MAX_SAFE_INTEGER): value is number =>
  typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;

/** The command in a message, or what is wrong with it. Null if it is not for us: programs for slides send their own. */
export function commandOf(data: unknown): Command | string | null {
  if (typeof data !== "object" || data === null || !("zablab" in data)) return null;
  const { zablab, do: what, position, by = 1, to = null, step = null, lang, theme } = data as Record<string, unknown>;
  if (zablab !== VERSION) return `version ${String(zablab)}; this page knows ${VERSION}`;
  switch (what) {
    case "play":
    case "pause": return { do: what };
    case "seek": return isWhole(position, 0) ? { do: what, position } : "seek: position must be a whole number from 0";
    case "step": return isWhole(by, -STEPS_MAX, STEPS_MAX) ? { do: what, by } : `step: by must be a whole number from -${STEPS_MAX} to ${STEPS_MAX}`;
    case "goto": {
      const route = typeof to === "string" ? routeOf(to.slice(to.indexOf("#"))) : null;
      const link = route?.name === "lab" ? route.link : null;
      if (link === null && (to !== null || step === null)) return "goto: to must be the address of a run, a lesson or a bug";
      return step === null || isWhole(step, 0) ? { do: what, to: link, step } : "goto: step must be a whole number";
    }
    case "setLang": {
      const known = typeof lang === "string" ? languageOf(lang) : null;
      return known ? { do: what, lang: known } : "setLang: lang must be en or zh-CN";
    }
    case "setTheme": {
      const known = THEMES.find((one) => one === theme);
      return known ? { do: what, theme: known } : "setTheme: theme must be auto, light or dark";
    }
    default: return `no command is called "${String(what)}"; there are play, pause, seek, step, goto, setLang, setTheme`;
  }
}

/** The page around this one. If it has another origin than this, it hears nothing and is not heard. */
export class Parent {
  readonly #origin: string;
  readonly #isThere: boolean;

  constructor(named: string | null) {
    this.#origin = named ?? window.location.origin;
    // Only an own parent's frame can be seen. A message to any other would be dropped, with an error on its console.
    this.#isThere = window.parent !== window && (named !== null || window.frameElement !== null);
  }

  tell(news: News): void {
    if (this.#isThere) window.parent.postMessage({ zablab: VERSION, ...news }, this.#origin);
  }

  /** What it commands with this message, if anything. It is told what is wrong. */
  read({ source, origin, data }: MessageEvent<unknown>): Command | null {
    if (!this.#isThere || source !== window.parent || origin !== this.#origin) return null;
    const command = commandOf(data);
    if (typeof command !== "string") return command;
    this.tell({ is: "error", message: command });
    return null;
  }
}
