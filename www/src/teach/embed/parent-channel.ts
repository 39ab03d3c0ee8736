// The messages between an embed and its parent page. See docs/reference/addresses.md. Errors are
// meant for programmers and are not translated.
import { type Language, languageOf } from "../../i18n/language";
import { sweepIn, withSweep } from "../../lab/what-if/sweep-query";
import { routeOf } from "../../ui/route";
import { type Theme, THEMES } from "../../ui/settings.svelte";
import { STAGE_VIEWS, type StageView } from "../../ui/views";

const VERSION = 1;
const STEPS_MAX = 1_000;

export type Command =
  | { do: "play" | "pause" }
  | { do: "seek"; position: number }
  | { do: "step"; by: number }
  | { do: "goto"; to: string | null; step: number | null }
  | { do: "setLang"; lang: Language }
  | { do: "setTheme"; theme: Theme }
  | { do: "setView"; view: StageView };

export type EmbedNotification =
  | { is: "ready"; position: number; bugs: string[] }
  | { is: "event"; position: number; at_us: number; text: string; broken: string[] }
  | { is: "step"; lesson: string; step: number; steps: number }
  | { is: "answered"; lesson: string; question: string; said: string; answer: string }
  | { is: "error"; message: string };

const isInteger = (value: unknown, min: number, max = Number.MAX_SAFE_INTEGER): value is number =>
  typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;

/**
 * Returns the command in a message, or an error text. Returns null for messages that are not for
 * Zablab, such as those of slide software.
 */
export function parseCommand(data: unknown): Command | string | null {
  if (typeof data !== "object" || data === null || !("zablab" in data)) return null;
  const fields = data as Record<string, unknown>;
  const { zablab, do: name, position, by = 1, to = null, step = null } = fields;
  if (zablab !== VERSION) return `unsupported version ${String(zablab)}, expected ${VERSION}`;

  switch (name) {
    case "play":
    case "pause":
      return { do: name };
    case "seek":
      if (isInteger(position, 0)) return { do: name, position };
      return "seek: position must be a non-negative integer";
    case "step":
      if (isInteger(by, -STEPS_MAX, STEPS_MAX)) return { do: name, by };
      return `step: by must be an integer from -${STEPS_MAX} to ${STEPS_MAX}`;
    case "goto": {
      const route = typeof to === "string" ? routeOf(to.slice(to.indexOf("#"))) : null;
      const link =
        route?.name === "lab" && route.link !== null
          ? withSweep(route.link, sweepIn(String(to)))
          : null;
      if (link === null && (to !== null || step === null)) {
        return "goto: to must be the address of a run, a lesson or a bug";
      }
      if (step === null || isInteger(step, 0)) return { do: name, to: link, step };
      return "goto: step must be a non-negative integer";
    }
    case "setLang": {
      const lang = typeof fields["lang"] === "string" ? languageOf(fields["lang"]) : null;
      return lang ? { do: name, lang } : "setLang: lang must be en or zh-CN";
    }
    case "setTheme": {
      const theme = THEMES.find((known) => known === fields["theme"]);
      return theme ? { do: name, theme } : "setTheme: theme must be auto, light or dark";
    }
    case "setView": {
      const view = STAGE_VIEWS.find((known) => known === fields["view"]);
      return view ? { do: name, view } : "setView: view must be servers, logs, data or diagram";
    }
    default:
      return `unknown command "${String(name)}", expected play, pause, seek, step, goto, setLang, setTheme or setView`;
  }
}

/** The channel to the parent page. It exchanges messages with one origin only. */
export class ParentChannel {
  readonly #origin: string;
  readonly #isOpen: boolean;

  /** `origin` defaults to the embed's own. */
  constructor(origin: string | null) {
    this.#origin = origin ?? window.location.origin;
    // `frameElement` is null under a cross-origin parent. Posting to it would log an error there.
    this.#isOpen = window.parent !== window && (origin !== null || window.frameElement !== null);
  }

  notify(notification: EmbedNotification): void {
    if (this.#isOpen) window.parent.postMessage({ zablab: VERSION, ...notification }, this.#origin);
  }

  /** Returns the parent's command, if the message is one. An invalid command is answered. */
  read({ source, origin, data }: MessageEvent<unknown>): Command | null {
    if (!this.#isOpen || source !== window.parent || origin !== this.#origin) return null;
    const command = parseCommand(data);
    if (typeof command !== "string") return command;
    this.notify({ is: "error", message: command });
    return null;
  }
}
