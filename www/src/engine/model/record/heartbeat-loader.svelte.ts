// Loads the heartbeats that are needed at the cursor into the window of its record.
import { HeartbeatWindow } from "./heartbeat-window";
import type { BranchRecord } from "./branch-record";
import type { SimulatorSession } from "../commands/simulator-session.svelte";
import { Broken } from "../../worker-client";

/** How many steps before and after the cursor are loaded. At least half of them always are. */
type Reach = { behind: number; ahead: number };

/** For the timers of one picture. */
const PAUSED: Reach = { behind: 64, ahead: 32 };
/** For the pulses on the links, which fast-forwarded idle time uses up quickly. */
const PLAYING: Reach = { behind: 128, ahead: 512 };
/** For the views that list or draw heartbeats, or follow chains of messages through them. */
const WIDE: Reach = { behind: 2_000, ahead: 2_000 };
/** A longer window is replaced instead of extended. */
const WINDOW_STEPS_MAX = 6_000;

/** While the user drags the handle, the steps on the way are not worth loading. */
const SEEK_PAUSE_MS = 120;

export type Viewpoint = { branch: number; position: number; isPlaying: boolean; isWide: boolean };

export class HeartbeatLoader {
  /** Increases with every loaded window. */
  revision = $state(0);

  readonly #session: SimulatorSession;
  readonly #viewpoint: () => Viewpoint;
  #loading: Promise<void> | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(session: SimulatorSession, viewpoint: () => Viewpoint) {
    this.#session = session;
    this.#viewpoint = viewpoint;
  }

  /** Loads what the viewpoint needs, at once if heartbeats are visible. */
  follow(): void {
    clearTimeout(this.#timer);
    if (this.#loading || !this.#missingReach()) return;
    const { isPlaying, isWide } = this.#viewpoint();
    if (isPlaying || isWide) void this.update();
    else this.#timer = setTimeout(() => void this.update(), SEEK_PAUSE_MS);
  }

  /** Resolves when the window suits the viewpoint, which may change meanwhile. */
  update(): Promise<void> {
    if (this.#loading) return this.#loading;
    if (!this.#missingReach()) return Promise.resolve();
    this.#loading = this.#loadAll()
      .catch((error: unknown) => {
        // The session reports a failed simulator.
        if (!(error instanceof Broken)) throw error;
      })
      .finally(() => (this.#loading = null));
    return this.#loading;
  }

  async #loadAll(): Promise<void> {
    for (let reach = this.#missingReach(); reach; reach = this.#missingReach()) {
      await this.#load(reach);
      if (this.#session.isDisposed) return;
      this.revision += 1;
      // Otherwise only the picture changes, and redrawing the lists and the diagram is costly.
      if (this.#viewpoint().isWide) this.#session.invalidate();
    }
  }

  /** Returns the smallest reach that the viewpoint needs and the window lacks. */
  #missingReach(): Reach | null {
    const { branch, position, isPlaying, isWide } = this.#viewpoint();
    const record = this.#session.run.branches.record(branch);
    if (!record || this.#session.status === "failed" || this.#session.isDisposed) return null;

    const lacks = ({ behind, ahead }: Reach): boolean =>
      record.lacksSteps(position - behind / 2, position + ahead / 2);
    if (isPlaying && lacks(PLAYING)) return PLAYING;
    if (record.isIdle(position) && lacks(PAUSED)) return PAUSED;
    return isWide && lacks(WIDE) ? WIDE : null;
  }

  async #load({ behind, ahead }: Reach): Promise<void> {
    const { run } = this.#session;
    const { branch, position } = this.#viewpoint();
    const record = run.branches.record(branch);
    if (!record) return;
    const to = Math.min(position + ahead, record.length - 1);
    const { truncations } = record;

    let window = extensibleWindow(record, position - behind / 2, to);
    while (!window || window.to < to) {
      const from = window?.to ?? Math.max(0, Math.min(position, to) - behind);
      const [state, ...frames] = await run.framesWithState(branch, record, from, to);
      if (!state || record.truncations !== truncations) return;
      window ??= new HeartbeatWindow(record, state);
      window.append(frames);
      // After a seek, the new position comes first.
      if (Math.abs(this.#viewpoint().position - position) > WINDOW_STEPS_MAX) return;
    }
    record.heartbeats = window;
  }
}

/** Returns a record's window, if it begins before a range and can grow to its end. */
function extensibleWindow(record: BranchRecord, from: number, to: number): HeartbeatWindow | null {
  const window = record.heartbeats;
  if (!window?.has(Math.max(1, from))) return null;
  return to - window.from <= WINDOW_STEPS_MAX ? window : null;
}
