// The client of the control API of `zablab up` (docs/reference/live-formats.md).
import { liveCommand } from "./command";

/** A failed request. Without a response, `status` is 0 and `code` is `unreachable`. */
export class LiveError extends Error {
  readonly status: number;
  readonly code: string;
  /** The whole error document. */
  readonly body: Readonly<Record<string, unknown>>;

  constructor(status: number, code: string, message: string, body: LiveError["body"] = {}) {
    super(message);
    this.status = status;
    this.code = code;
    this.body = body;
  }
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

const unreachable = (error: unknown): LiveError =>
  new LiveError(0, "unreachable", `cannot reach ${liveCommand()}: ${messageOf(error)}`);

function parse<T>(text: string): T {
  try {
    return JSON.parse(text) as T;
  } catch {
    throw new LiveError(200, "invalid-response", "invalid response: expected JSON");
  }
}

async function errorOf(response: Response): Promise<LiveError> {
  const body = ((await response.json().catch(() => null)) ?? {}) as LiveError["body"];
  const { error, message } = body;
  return typeof error === "string" && typeof message === "string"
    ? new LiveError(response.status, error, message, body)
    : new LiveError(response.status, "invalid-response", `HTTP status ${response.status}`);
}

/** Paths are relative to `/live/`. Every method rejects with a `LiveError`. */
export class LiveApi {
  readonly #token: string;

  constructor(token: string) {
    this.#token = token;
  }

  /** Returns a successful response. */
  async request(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = new Headers(init.headers);
    headers.set("Authorization", `Bearer ${this.#token}`);
    const response = await fetch(`/live/${path}`, {
      ...init,
      headers,
      cache: "no-store",
      redirect: "error",
    }).catch((error: unknown) => Promise.reject(unreachable(error)));
    if (!response.ok) throw await errorOf(response);
    return response;
  }

  get<T>(path: string, signal: AbortSignal | null = null): Promise<T> {
    return this.#json(path, { signal });
  }

  post<T>(path: string, body: unknown = {}, signal: AbortSignal | null = null): Promise<T> {
    // The browser repeats a request whose connection fails, and the key marks it as the same one.
    const headers = { "Content-Type": "application/json", "Idempotency-Key": crypto.randomUUID() };
    return this.#json(path, { method: "POST", headers, body: JSON.stringify(body), signal });
  }

  /** Yields a body as it arrives. With `idleMs`, a longer silence counts as a lost connection. */
  async *bytes(path: string, signal: AbortSignal, idleMs?: number): AsyncGenerator<Uint8Array> {
    const reader = (await this.request(path, { signal })).body?.getReader();
    if (!reader) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
      for (;;) {
        const { done, value } = await new Promise<ReadableStreamReadResult<Uint8Array>>(
          (resolve, reject) => {
            if (idleMs) timer = setTimeout(() => reject(new Error("no response")), idleMs);
            reader.read().then(resolve, reject);
          },
        );
        clearTimeout(timer);
        if (done) return;
        yield value;
      }
    } catch (error) {
      throw unreachable(error);
    } finally {
      clearTimeout(timer);
      reader.cancel().catch(() => undefined);
    }
  }

  /** Yields the documents of an NDJSON stream. Empty lines are heartbeats. */
  async *lines<T>(path: string, signal: AbortSignal, idleMs?: number): AsyncGenerator<T> {
    const decoder = new TextDecoder();
    let partial = "";
    for await (const chunk of this.bytes(path, signal, idleMs)) {
      const lines = decoder.decode(chunk, { stream: true }).split("\n");
      lines[0] = partial + lines[0];
      partial = lines.pop() ?? "";
      for (const line of lines) if (line.trim() !== "") yield parse<T>(line);
    }
  }

  async #json<T>(path: string, init: RequestInit): Promise<T> {
    const response = await this.request(path, init);
    return parse(await response.text().catch((error) => Promise.reject(unreachable(error))));
  }
}
