// The page's side of the simulator worker. Every request has an id and gets exactly one response.
// The client talks to a `Port`, so tests need no real worker.
import { spawnWorker } from "./spawn-worker";
import type { Answer, Done, Problem, Request } from "./types";

/** A message to the worker. A `silent` request is executed without a response. */
export type ToWorker = Request & { v: 1; id: number; silent?: true };
/** A message from the worker. */
export type FromWorker =
  | { is: "loading"; loaded: number }
  | { is: "ready" }
  | { is: "failed"; message: string }
  | { is: "answer"; answer: Answer };
/** The same on the wire. A response travels as JSON text, which is cheaper to copy than objects. */
export type WorkerMessage = Exclude<FromWorker, { is: "answer" }> | { is: "text"; text: string };

/** A connection to a simulator. */
export interface Port {
  send(message: ToWorker): void;
  /** Called once, before the first `send`. `failed` reports an error that ends the connection. */
  listen(received: (message: FromWorker) => void, failed: (message: string) => void): void;
  close(): void;
}

/** A request that the simulator refused. The run is unchanged. */
export class Refused extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.message);
    this.problem = problem;
  }
}

/** The worker has failed or was closed, so no further request can succeed. */
export class Broken extends Error {}

/** Callbacks for the worker's status. */
export type Watcher = {
  loading(loaded: number): void;
  ready(): void;
  failed(message: string): void;
};

type Pending = { resolve(done: Done): void; reject(error: Error): void };

export class WorkerClient {
  readonly #port: Port;
  readonly #watcher: Watcher;
  readonly #waiting = new Map<number, Pending>();
  #next = 1;
  #broken: string | null = null;

  constructor(port: Port, watcher: Watcher) {
    this.#port = port;
    this.#watcher = watcher;
    port.listen(
      (message) => this.#receive(message),
      (message) => this.#fail(message),
    );
  }

  /** The number of requests without a response. */
  get pending(): number {
    return this.#waiting.size;
  }

  /** Sends a request. The promise rejects only with `Refused` or `Broken`. */
  ask(request: Request): Promise<Done> {
    if (this.#broken !== null) return Promise.reject(new Broken(this.#broken));
    const id = this.#next;
    this.#next += 1;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#port.send({ v: 1, id, ...request });
    });
  }

  /** Terminates the worker, and rejects the pending requests. */
  close(): void {
    this.#end("closed");
    this.#port.close();
  }

  #receive(message: FromWorker): void {
    if (this.#broken !== null) return;
    switch (message.is) {
      case "loading":
        return this.#watcher.loading(message.loaded);
      case "ready":
        return this.#watcher.ready();
      case "failed":
        return this.#fail(message.message);
      case "answer":
        return this.#answer(message.answer);
    }
  }

  #answer(answer: Answer): void {
    const waiting = answer.id === null ? undefined : this.#waiting.get(answer.id);
    if (!waiting || answer.id === null) {
      const what = answer.ok ? "no such request" : answer.error.message;
      return this.#fail(`answer ${answer.id}: ${what}`);
    }
    this.#waiting.delete(answer.id);
    if (answer.ok) waiting.resolve(answer);
    else waiting.reject(new Refused(answer.error));
  }

  #fail(message: string): void {
    if (this.#broken !== null) return;
    this.#end(message);
    this.#watcher.failed(message);
  }

  #end(message: string): void {
    this.#broken ??= message;
    for (const { reject } of this.#waiting.values()) reject(new Broken(message));
    this.#waiting.clear();
  }
}

let downloaded = Promise.resolve();

/** Resolves when the newest simulator needs no more bandwidth. Optional downloads wait for that. */
export const simulatorDownloaded = (): Promise<void> => downloaded;

/** Wraps a worker as a port. */
function workerPort(worker: Worker): Port {
  let endDownload: () => void;
  downloaded = new Promise((resolve) => (endDownload = resolve));
  return {
    send: (message) => worker.postMessage(message),
    listen(received, failed) {
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
        if (data.is !== "loading") endDownload();
        received(
          data.is === "text" ? { is: "answer", answer: JSON.parse(data.text) as Answer } : data,
        );
      };
      worker.onerror = (event) => {
        event.preventDefault();
        endDownload();
        failed(event.message || "the worker could not be started");
      };
      worker.onmessageerror = () => failed("cannot deserialize a message from the worker");
    },
    close() {
      endDownload();
      worker.terminate();
    },
  };
}

/** Starts the simulator worker. */
export function startWorker(): Port {
  return workerPort(spawnWorker());
}
