// The input of the live console. It outlives folding the panel.
import { oncePer } from "../../../ui/once-per";
import type { CommandLine } from "../../../engine/types";
import { messageOf } from "../live-api";
import type { PageSession } from "../gateway/page-session.svelte";

const HISTORY_MAX = 1000;

class ConsoleInput {
  /** The text at the prompt. */
  draft = $state("");
  /** The entered lines, oldest first. */
  history = $state.raw<readonly string[]>([]);
  /** The commands of the last entered text. */
  entered = $state.raw<readonly CommandLine[]>([]);
  /** Why the last request failed. */
  error = $state<string | null>(null);

  readonly #session: PageSession;
  /** Requests are sent one at a time, so that commands run in the order of entry. */
  #lastRequest: Promise<unknown> = Promise.resolve();

  constructor(session: PageSession) {
    this.#session = session;
  }

  /** Sends one or more typed or pasted lines. */
  enter(text: string): void {
    if (text.trim() === "") return;
    this.#send(async () => {
      const body = { lines: [text] };
      const { commands } = await this.#session.post<{ commands: CommandLine[] }>("enter", body);
      this.entered = commands;
      this.history = [...this.history, ...commands.map(({ line }) => line)].slice(-HISTORY_MAX);
    });
  }

  /** Discards the commands that have not started. */
  discard(): void {
    this.#send(() => this.#session.post("discard"));
  }

  #send(request: () => Promise<unknown>): void {
    this.error = null;
    this.#lastRequest = this.#lastRequest
      .then(request)
      .catch((error: unknown) => (this.error = messageOf(error)));
  }
}

export const consoleInputOf = oncePer((session: PageSession) => new ConsoleInput(session));
