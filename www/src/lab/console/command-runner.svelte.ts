// Sends the entered commands one at a time, and plays the run until each one has finished.
import { quoted } from "../../engine/model/setups/script-text";
import { isTooLong } from "../actions/script-lines";
import type { Frame, Host } from "../../engine/types";
import type { LabWith } from "../../engine/model/api";
import { transcriptAt } from "./transcript";

/** The longest animation of a command at speed 1, and of one that others are waiting for. */
const ANIMATION_MS = 1_000;
const HURRIED_MS = 200;
/** Exceeds the time for which a command waits for a connection. */
const SEARCH_US = 45_000_000;
/** Steps this soon after the prompt, such as other clients' notifications, are played too. */
const AFTERMATH_US = 50_000;
/** A command that takes longer while a message is held plays at normal speed. */
const STALLED_US = 1_000_000;

export type Command = {
  client: string;
  line: string;
  /** A script action that must precede the command. */
  before?: string;
  /** Leaves the run paused after sending, so that the user can step through the command. */
  paused?: boolean;
};

/** The reason why a command was not sent. */
export type SendError =
  | { kind: "tooLong" }
  | { kind: "paused"; client: string }
  | { kind: "refused"; message: string };

const scriptLine = ({ client, line }: Command): string => `${client}: cli ${quoted(line)}`;

export class CommandRunner {
  /** The commands that have not been sent. */
  queue = $state.raw<readonly Command[]>([]);
  error = $state.raw<SendError | null>(null);
  /** False while the queue is empty, or waits for the user after an error or an interruption. */
  running = $state(false);

  readonly #lab: LabWith<"player" | "edits" | "dismiss">;

  constructor(lab: LabWith<"player" | "edits" | "dismiss">) {
    this.#lab = lab;
  }

  /** Queues commands. Returns false, and queues none, if one is too long for a script. */
  submit(commands: readonly Command[]): boolean {
    if (commands.some((command) => isTooLong(scriptLine(command)))) {
      this.error = { kind: "tooLong" };
      return false;
    }
    this.queue = [...this.queue, ...commands];
    void this.resume();
    return true;
  }

  discard(): void {
    this.queue = [];
    this.error = null;
  }

  /** Sends the queued commands. Stops if one is refused, or if the user pauses or rewinds. */
  async resume(): Promise<void> {
    if (this.running) return;
    this.running = true;
    this.error = null;
    const { runs } = this.#lab;
    for (let next = this.queue[0]; next; next = this.queue[0]) {
      if (!(await this.#run(next)) || this.#lab.runs !== runs) break;
    }
    this.running = false;
  }

  async #run(command: Command): Promise<boolean> {
    const lab = this.#lab;
    const client = () => lab.picture?.clients.find(({ name }) => name === command.client);
    if (client()?.paused) {
      this.error = { kind: "paused", client: command.client };
      return false;
    }
    lab.player.pause();
    for (const line of [command.before ?? [], scriptLine(command)].flat()) {
      if (await lab.edits.act(line)) continue;
      this.error = { kind: "refused", message: lab.problem?.message ?? "" };
      lab.dismiss();
      return false;
    }
    this.queue = this.queue.filter((other) => other !== command);
    const host = client()?.host;
    if (command.paused || host === undefined) return true;

    const { cursor } = lab;
    const end = await findEnd(lab, host);
    if (lab.cursor !== cursor) return false;
    if (end !== null)
      return lab.player.playTo(end, this.queue.length > 0 ? HURRIED_MS : ANIMATION_MS);
    lab.player.play();
    return true;
  }
}

/**
 * Returns the position at which a client's commands have finished. Returns null if they do not
 * finish soon, or wait for a held message that the user may want to release.
 */
async function findEnd(
  lab: LabWith<"player" | "edits" | "dismiss">,
  host: Host,
): Promise<number | null> {
  const { cursor, picture, recording } = lab;
  const start_us = lab.frameAt(cursor.position)?.at_us ?? 0;
  let isHeld = picture?.flights.some(({ held }) => held) === true;
  let end = transcriptAt(recording?.record, host, cursor.position).busy ? null : cursor.position;
  let limit_us = start_us + (end === null ? SEARCH_US : AFTERMATH_US);
  for (let position = cursor.position + 1; ; position += 1) {
    if (!lab.frameAt(position)) await lab.player.reach(position);
    const frame = lab.frameAt(position);
    if (!frame || frame.at_us > limit_us) return end;
    if (end !== null) {
      if (isVisible(frame)) end = position;
      continue;
    }
    if (isHeld && frame.at_us - start_us > STALLED_US) return null;
    if (frame.held) isHeld = frame.held.length > 0;
    if (frame.consoles?.some((change) => change.host === host && !change.busy)) {
      end = position;
      limit_us = frame.at_us + AFTERMATH_US;
    }
  }
}

const isVisible = ({ narration, noise, consoles }: Frame): boolean =>
  consoles !== undefined || (narration.length > 0 && !noise);
