// Feeds the bytes of one recording to the simulator. It reads on only when the simulator has
// replayed everything so far, so a backlog stays in the server's file and not in the page.
//
// Frames cost far more than steps. A backlog is therefore replayed without them, and only the
// frames of the window in which it ends are fetched.
import { base64 } from "@scure/base";

import type { RecordingWindow, ReplayStop } from "../../../engine/types";
import { type RecordedRun } from "./recorded-run";
import { newestPart, WINDOW_STEPS } from "./long-recording-window";

/** The bytes per request. */
const FEED_BYTES = 64 * 1024;
/** The replay falls behind at the first lag, and has caught up at the second. */
const BEHIND_MS = 1_500;
const CAUGHT_UP_MS = 300;
/** A stream that pauses for this long has no backlog. */
const DRAINED_MS = 100;
const NO_BYTES = new Uint8Array();

/** Why a replay has stopped. `failed` is a failure of the simulator itself. */
export type Stop =
  | ReplayStop
  | { reason: "failed"; message: string; at_us?: never; server?: never };

export type FollowerHooks = {
  /** Opens the run from the start of the recording, or moves its window. Rejects if that fails. */
  open: (source: { recording: string } | { window: RecordingWindow }) => Promise<void>;
  /** Waits until the user can do without the full window. Returns false to stop reading. */
  release: () => Promise<boolean>;
  /** Called when the first branch may have grown, or the replay has stopped. */
  changed: () => void;
};

export class RecordingFollower {
  stop = $state.raw<Stop | null>(null);
  /** True while the replay is at most slightly behind the real servers. */
  caughtUp = $state(false);
  /** True once the run has been opened from this recording. */
  isOpen = $state(false);

  readonly #run: RecordedRun;
  readonly #hooks: FollowerHooks;
  /** The window to show, until the replay reaches it. */
  #wanted: RecordingWindow | null;
  #skipsFrames = true;
  #parts: BlobPart[] = [];
  #received = 0;
  #last: Promise<unknown> = Promise.resolve();

  /** Without `wanted`, it shows the newest steps. */
  constructor(run: RecordedRun, hooks: FollowerHooks, wanted: RecordingWindow | null = null) {
    this.#run = run;
    this.#hooks = hooks;
    this.#wanted = wanted;
  }

  /** The number of bytes read, which is where another stream must continue. */
  get received(): number {
    return this.#received;
  }

  /** The bytes that have been read. */
  bytes(): Blob {
    const all = new Blob(this.#parts);
    // The browser keeps a blob outside the page's memory.
    this.#parts = [all];
    return all;
  }

  /** Reads a stream until it ends or the replay stops. Rejects only if the stream fails. */
  async read(stream: AsyncIterable<Uint8Array>, signal?: AbortSignal): Promise<void> {
    let drained: ReturnType<typeof setTimeout> | undefined;
    try {
      // An earlier stream may have been closed while the window was full.
      if (this.#run.outline.full && this.isOpen) await this.#feed(NO_BYTES, false);
      for await (const chunk of stream) {
        clearTimeout(drained);
        for (let start = 0; start < chunk.length; start += FEED_BYTES) {
          if (signal?.aborted) return;
          await this.#feed(chunk.slice(start, start + FEED_BYTES), false);
          if (this.stop) return;
        }
        if (signal?.aborted) return;
        if (this.#lagMs() < CAUGHT_UP_MS) await this.#catchUp();
        else drained = setTimeout(() => void this.#catchUp(), DRAINED_MS);
      }
    } finally {
      clearTimeout(drained);
      if (!signal?.aborted) await this.#attempt(() => this.#showNewest());
    }
  }

  /** Reads a whole file, whose branches follow the record that stops the replay. See `show`. */
  async readFile(bytes: Uint8Array<ArrayBuffer>, signal?: AbortSignal): Promise<void> {
    for (let start = 0; start < bytes.length; start += FEED_BYTES) {
      const end = start + FEED_BYTES;
      await this.#feed(bytes.subarray(start, end), end >= bytes.length);
      if (signal?.aborted || this.stop?.reason === "failed" || (this.stop && !this.isOpen)) return;
    }
    this.bytes();
  }

  /** Fetches the frames of a file, after moving its window forward to the step `from`. */
  show(from = 0): Promise<void> {
    return this.#attempt(() => this.#show(from));
  }

  #feed(bytes: Uint8Array<ArrayBuffer>, end: boolean): Promise<void> {
    this.#parts.push(bytes);
    this.#received += bytes.length;
    return this.#attempt(async () => {
      if (this.isOpen) await this.#replay(bytes, end);
      else await this.#open(end);
      this.stop = this.#run.outline.full ? null : (this.#run.view?.stop ?? null);
    });
  }

  #catchUp(): Promise<void> {
    if (this.caughtUp) return Promise.resolve();
    const received = this.#received;
    return this.#attempt(async () => {
      await this.#showNewest();
      // More bytes may have arrived while the frames were fetched.
      this.caughtUp = this.isOpen && !this.#run.outline.full && received === this.#received;
    });
  }

  /** Runs one task at a time. A failure stops the replay. */
  #attempt(task: () => Promise<void>): Promise<void> {
    const attempt = this.#last.then(task).catch((error: unknown) => {
      const message = error instanceof Error ? error.message : String(error);
      this.stop = { reason: "failed", message };
    });
    this.#last = attempt;
    return attempt.then(this.#hooks.changed);
  }

  async #open(end: boolean): Promise<void> {
    const head = new Uint8Array(await this.bytes().arrayBuffer());
    if (await this.#run.canOpen(head)) {
      await this.#hooks.open({ recording: base64.encode(head) });
      this.isOpen = true;
      await this.#replay(NO_BYTES, end);
    } else if (end) {
      await this.#run.send({ do: "feed", data: "", max_steps: 0, end });
    }
  }

  async #replay(first: Uint8Array, end: boolean): Promise<void> {
    const run = this.#run;
    for (let bytes = first; ; bytes = NO_BYTES) {
      await run.feed(bytes, end, this.#skipsFrames);
      const { from, full } = run.outline;
      const wanted = this.#wanted;
      if (wanted && from + run.length >= wanted.from) {
        this.#wanted = null;
        await this.#hooks.open({ window: wanted });
        await this.#show();
      } else if (full) {
        this.caughtUp = false;
        if (!this.#skipsFrames && !(await this.#hooks.release())) return;
        this.#skipsFrames = true;
        this.bytes();
        await this.#hooks.open({ window: newestPart(from, run.length) });
      } else if (!run.view?.pending) return;
      if (this.#lagMs() > BEHIND_MS) this.caughtUp = false;
      this.#hooks.changed();
    }
  }

  /** Shows all steps as long as they fit, and otherwise only the newest ones. */
  async #showNewest(): Promise<void> {
    if (!this.#skipsFrames || !this.isOpen) return;
    const { from } = this.#run.outline;
    this.#wanted = null;
    await this.#show(from > 0 ? from + this.#run.length - WINDOW_STEPS : 0);
  }

  async #show(from = 0): Promise<void> {
    if (from > this.#run.outline.from) await this.#hooks.open({ window: { from } });
    this.#skipsFrames = false;
    while (await this.#run.fetchFrames()) this.#hooks.changed();
  }

  /** The servers and the browser run on one machine, so they share a clock. */
  #lagMs(): number {
    const { started_ms = 0, until_us = 0 } = this.#run.view ?? {};
    return Date.now() - started_ms - until_us / 1000;
  }
}
