// The input of the live console. It outlives folding the panel.
import { commandsIn } from "../../console/input";
import { oncePer } from "../../console/once-per";
import { messageOf } from "../api";
import type { PageSession } from "../gateway/session.svelte";

const HISTORY_MAX = 1000;

export class ConsoleInput {
  /** The text at the prompt. */
  draft = $state("");
  /** The entered lines, oldest first. */
  history = $state.raw<readonly string[]>([]);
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
    const lines = commandsIn(text);
    this.history = [...this.history, ...lines].slice(-HISTORY_MAX);
    if (lines.length > 0) this.#send("enter", { lines });
  }

  /** Discards the commands that have not started. */
  discard(): void {
    this.#send("discard", {});
  }

  #send(operation: string, body: object): void {
    this.error = null;
    this.#lastRequest = this.#lastRequest
      .then(() => this.#session.post(operation, body))
      .catch((error: unknown) => (this.error = messageOf(error)));
  }
}

export const consoleInputOf = oncePer((session: PageSession) => new ConsoleInput(session));
