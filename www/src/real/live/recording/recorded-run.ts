// A run whose first branch replays a recording. That branch grows only with the recording's bytes:
// the simulator neither extends it nor discards its steps.
import { base64 } from "@scure/base";

import type {
  ClientFrame,
  Done,
  Frame,
  RecordingOutline,
  RecordingView,
  Request,
} from "../../../engine/types";
import { BranchingRun } from "../../../engine/model/record/branching-run";

/** The number of steps per response. The page indexes them in one task, so this bounds input lag. */
const STEPS_PER_FEED = 100;
/** The same for steps without frames, and for the frames of steps that were already replayed. */
const SKIPPED_STEPS_PER_FEED = 5_000;
const FRAMES_PER_FETCH = 500;

const NO_OUTLINE: RecordingOutline = {
  from: 0,
  full: false,
  markers: [],
  omitted: 0,
  saved: null,
  rest: null,
};

export class RecordedRun extends BranchingRun {
  /** Sees each new frame of the recording before it is indexed. */
  onframe: (frame: Frame) => void = () => undefined;
  /** Returns what the page shows of a client, on any branch. */
  showClient: (client: ClientFrame) => ClientFrame = (client) => client;

  #view: RecordingView | null = null;
  #outline = NO_OUTLINE;

  /** The state of the replay in the last response. */
  get view(): RecordingView | null {
    return this.#view;
  }

  get outline(): RecordingOutline {
    return this.#outline;
  }

  /** The number of steps in the window, including those whose frames have not been fetched. */
  get length(): number {
    return this.#view?.length ?? 0;
  }

  override get preparedSteps(): number {
    return Infinity;
  }

  override finished(branch: number): boolean {
    return branch === 0 || super.finished(branch);
  }

  override extend(branch: number, until_us: number, max_steps: number): Promise<boolean> {
    return branch === 0 ? Promise.resolve(false) : super.extend(branch, until_us, max_steps);
  }

  /** Returns true if these first bytes of a recording describe its ensemble. Ends the open run. */
  async canOpen(head: Uint8Array): Promise<boolean> {
    return (await this.send({ do: "open", recording: base64.encode(head) })).frames.length > 0;
  }

  /** Appends bytes, and replays some of the steps that are waiting. `end` marks the last bytes. */
  feed(bytes: Uint8Array, end: boolean, skip_frames: boolean): Promise<void> {
    return this.serialize(async () => {
      const data = base64.encode(bytes);
      const max_steps = skip_frames ? SKIPPED_STEPS_PER_FEED : STEPS_PER_FEED;
      this.#append(await this.request({ do: "feed", data, max_steps, end, skip_frames }));
    });
  }

  /** Fetches some of the frames that were skipped. Returns false if none is missing. */
  fetchFrames(): Promise<boolean> {
    return this.serialize(async () => {
      const from = (this.branches.record(0)?.length ?? Infinity) - 1;
      if (from >= this.length) return false;
      const to = Math.min(this.length, from + FRAMES_PER_FETCH);
      this.#append(await this.request({ do: "frames", branch: 0, from, to }));
      return true;
    });
  }

  #append({ frames }: Done): void {
    for (const frame of frames) this.onframe(frame);
    this.branches.record(0)?.append(frames);
  }

  send(request: Request): Promise<Done> {
    return this.serialize(() => this.request(request));
  }

  protected override async request(request: Request): Promise<Done> {
    const done = await super.request(request);
    for (const frame of done.frames) frame.clients = frame.clients.map(this.showClient);
    this.#view = done.view.recording ?? null;
    if (request.do === "open") this.#outline = NO_OUTLINE;
    else if ((request.do === "feed" || request.do === "window") && done.data !== undefined) {
      this.#outline = JSON.parse(done.data) as RecordingOutline;
    }
    return done;
  }
}
