// The page's ZooKeeper session, which `zablab up` holds for as long as the page polls it.
import { oncePer } from "../../../ui/once-per";
import { type LiveApi, LiveError, messageOf } from "../live-api";
import type { LiveEnsemble } from "../live-ensemble.svelte";
import { ConsoleOutput } from "./console-output.svelte";
import type { Changes, Outcome, PollReply, SessionState } from "./protocol";

const RETRY_MS = 1000;
const EVERYTHING: Changes = { all: true, children: [], data: [] };

export class PageSession {
  state = $state<SessionState>("Disconnected");
  /** The session id, once a server has assigned it. */
  id = $state<string | null>(null);
  /** The address of the current or last server. */
  server = $state<string | null>(null);
  /** Why `zablab up` does not provide a session. */
  problem = $state.raw<LiveError | null>(null);
  /** Why a server has refused the credentials. Only the user can then open a new session. */
  loginError = $state<string | null>(null);
  /** True if an earlier session has ended, until the user dismisses the notice. */
  replaced = $state(false);
  /** Aborted when the live page is disposed. */
  readonly signal: AbortSignal;
  readonly output = new ConsoleOutput();
  /** Called after every poll, whether or not anything has changed. */
  onpoll: (changes: Changes) => void = () => undefined;

  readonly #api: LiveApi;
  /** The number by which `zablab up` knows this page. */
  #page: Promise<number> | null = null;
  #openPage: number | null = null;
  #lastId: string | null = null;
  #isLeaving = false;

  constructor(api: LiveApi, signal: AbortSignal, onid: (id: string | null) => void) {
    this.#api = api;
    this.signal = signal;
    signal.addEventListener("abort", () => this.#close());
    window.addEventListener("pagehide", () => this.#close(), { signal });
    window.addEventListener("pageshow", () => (this.#isLeaving = false), { signal });
    void this.#follow(onid);
  }

  get connected(): boolean {
    return this.state === "SyncConnected" && this.problem === null;
  }

  /** Sends a request to `/live/session/OPERATION`. Rejects with a `LiveError`. */
  async post<T>(operation: string, body: object = {}): Promise<T> {
    const page = await (this.#page ??= this.#open());
    return this.#api.post(`session/${operation}`, { ...body, page }, this.signal);
  }

  /** Sends a ZooKeeper request. Without a reply from `zablab up`, its outcome is unknown. */
  call<T>(operation: string, body: object = {}): Promise<Outcome<T>> {
    return this.post<Outcome<T>>(operation, body).catch((error: unknown) => {
      const isLost = error instanceof LiveError && ["unreachable", "repeated"].includes(error.code);
      return { error: { name: isLost ? "CONNECTIONLOSS" : null, message: messageOf(error) } };
    });
  }

  async #open(): Promise<number> {
    try {
      const { page } = await this.#api.post<{ page: number }>("session/open", {}, this.signal);
      this.#openPage = page;
      this.output.restart();
      return page;
    } catch (error) {
      this.#page = null;
      throw error;
    }
  }

  async #follow(onid: (id: string | null) => void): Promise<void> {
    let revision: number | undefined;
    while (!this.signal.aborted) {
      try {
        if (this.#isLeaving) await delay(RETRY_MS);
        else {
          await (this.#page ??= this.#open());
          const reply = await this.post<PollReply>("poll", { revision, from: this.output.next });
          this.#apply(reply);
          onid(reply.session);
          // The reply to a failed poll may have reported changes.
          this.onpoll(revision === undefined ? EVERYTHING : reply.changed);
          revision = reply.revision;
        }
      } catch (error) {
        if (!(error instanceof LiveError)) throw error;
        revision = undefined;
        this.state = "Disconnected";
        if (error.code === "unknown-page") {
          this.#page = null;
          continue;
        }
        this.problem = error;
        if (error.status === 403) return;
        await delay(RETRY_MS);
      }
    }
  }

  #apply(reply: PollReply): void {
    // After `close`, the user knows that the session has ended.
    if (reply.state === "Closed") this.#lastId = null;
    if (reply.session !== null) {
      if (this.#lastId !== null && this.#lastId !== reply.session) this.replaced = true;
      this.#lastId = reply.session;
    }
    this.problem = null;
    this.state = reply.state;
    this.id = reply.session;
    this.server = reply.server;
    this.loginError = reply.loginError;
    this.output.append(reply.console);
  }

  #close(): void {
    this.#isLeaving = true;
    if (this.#openPage === null) return;
    const body = JSON.stringify({ page: this.#openPage });
    const headers = { "Content-Type": "application/json" };
    this.#api
      .request("session/close", { method: "POST", headers, body, keepalive: true })
      .catch(() => undefined);
  }
}

const delay = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Returns the session of a live page, and opens it on first use. */
export const sessionOf = oncePer(
  (live: LiveEnsemble) =>
    new PageSession(live.api, live.signal, (id) => {
      live.ownSession = id;
      if (id) live.servers.browserReads.sessions.add(id);
    }),
);
