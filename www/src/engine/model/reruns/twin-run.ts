// A second run in its own simulator, with different initial settings. It repeats every action of a
// branch at the same simulated time.
import { type WorkerClient, Refused } from "../../worker-client";
import type { ActionDetails, ActionTarget, Frame, Request } from "../../types";
import { isOmitted } from "../record/abridged-steps";
import { AHEAD_US } from "../playback/playback-speed";
import { BranchRecord, type Life } from "../record/branch-record";
import { givenLines, type Schedule } from "./run-schedule";

/** A connection, a half-connection or a message. Their ids differ between runs. */
type NetworkTarget = Extract<ActionTarget, { id: string }>;

const STEPS_PER_REQUEST = 2_000;

export class TwinRun {
  readonly record = new BranchRecord();
  /**
   * The times of the actions that could not be repeated, usually because their message was missing.
   */
  readonly missed: number[] = [];
  readonly #client: WorkerClient;
  readonly #schedule: Schedule;
  /** The last position of the branch that has been repeated. */
  #followed = 0;
  #now_us = 0;

  private constructor(client: WorkerClient, schedule: Schedule) {
    this.#client = client;
    this.#schedule = schedule;
  }

  /** Rejects if the simulator refuses the settings. */
  static async open(client: WorkerClient, schedule: Schedule): Promise<TwinRun> {
    const twin = new TwinRun(client, schedule);
    await twin.#ask({
      do: "open",
      script: [
        "zablab script 1",
        ...givenLines(schedule.settings).map((line) => `given ${line}`),
        "",
      ].join("\n"),
    });
    return twin;
  }

  /** Catches up with the branch. Calls must not overlap. */
  async follow(branch: BranchRecord): Promise<void> {
    for (let frame; (frame = branch.frame(this.#followed + 1));) {
      const action = this.#actionOf(frame);
      if (action) {
        await this.#repeat(frame, action, branch);
        this.#followed += 1;
      } else await this.#advanceToAction(branch);
    }
    if (!branch.closed || this.record.closed) return;
    // The branch has ended, but this run may still have messages in flight.
    const until_us = (branch.frame(this.#followed)?.at_us ?? 0) + AHEAD_US;
    if (this.#now_us >= until_us) return;
    await this.#reach(until_us);
    if (!(await this.#try({ do: "step", count: 1 }))) this.record.close();
  }

  /** Exports this run as a link at a position. It cannot follow the branch afterwards. */
  async link(position: number): Promise<string> {
    await this.#client.ask({ do: "seek", branch: 0, position });
    return (await this.#client.ask({ do: "export", as: "zlab" })).data ?? "";
  }

  /** Rules on messages can add actions to the branch after its schedule was exported. */
  #actionOf(frame: Frame): ActionDetails | undefined {
    if (isOmitted(frame)) return undefined;
    return this.#schedule.chosen.get(frame.position) ?? frame.action_details;
  }

  /**
   * Advances to the next action. Simultaneous steps are counted, as an action may fall between
   * them.
   */
  async #advanceToAction(branch: BranchRecord): Promise<void> {
    let until_us = -1;
    let max_steps = 0;
    for (let frame; (frame = branch.frame(this.#followed + 1)) && !this.#actionOf(frame);) {
      max_steps = frame.at_us === until_us ? max_steps + 1 : 1;
      until_us = frame.at_us;
      this.#followed += 1;
    }
    await this.#reach(until_us);
    await this.#ask({ do: "advance", until_us, max_steps });
  }

  /** Takes all steps that are due before a time. */
  async #reach(at_us: number): Promise<void> {
    // The random scheduler may pass that time with any step.
    const max_steps = this.#schedule.settings.has_random_scheduler ? 1 : STEPS_PER_REQUEST;
    let taken = max_steps;
    while (taken === max_steps && this.#now_us < at_us)
      taken = await this.#ask({ do: "advance", until_us: at_us - 1, max_steps });
  }

  async #repeat(frame: Frame, action: ActionDetails, branch: BranchRecord): Promise<void> {
    const { step, at_us } = frame;
    const { keyword, category, target } = action;
    if (!step) return;
    if (keyword === "wait") return this.#waitUntil(at_us);

    // A step that is taken early overtakes the steps that are due before it.
    const isEarly = category === "automatic";
    if (!isEarly) await this.#reach(at_us);

    let line: string | null = isEarly ? `step ${step}` : step;
    if ("id" in target) line = this.#retarget(frame, action, target, branch);
    if (line === null || !(await this.#try({ do: "act", line, ...(isEarly ? {} : { at_us }) })))
      this.missed.push(at_us);
  }

  async #waitUntil(at_us: number): Promise<void> {
    await this.#reach(at_us);
    if (this.#now_us < at_us)
      await this.#ask({ do: "act", line: `wait ${at_us - this.#now_us}us` });
  }

  /** Maps a step to this run's message of the same kind between the same hosts, or returns null. */
  #retarget(
    { step, position }: Frame,
    { keyword, values }: ActionDetails,
    target: NetworkTarget,
    branch: BranchRecord,
  ): string | null {
    const isMessage = target.is === "message";
    const nameOf = ({ flight }: Life): string =>
      isMessage ? flight.id : target.is === "lane" ? flight.lane : flight.lane.slice(0, -1);
    const original = branch.lives.findLast(
      (life) => life.sent < position && nameOf(life) === target.id,
    )?.flight;
    // Frames do not show connections opening or closing. Their ids match while the runs are in
    // step.
    if (!original)
      return this.record.frame(this.record.length - 1)?.step === branch.frame(position - 1)?.step
        ? `step ${step}`
        : null;
    const known = isMessage
      ? this.record.around(this.record.length - 1).filter((life) => life.end === null)
      : this.record.lives;
    const similar = known.filter(
      ({ flight }) =>
        flight.from === original.from && flight.to === original.to && flight.kind === original.kind,
    );
    // Use the oldest message, but the newest connection.
    const own =
      similar.find(({ flight }) => flight.id === original.id) ?? similar.at(isMessage ? 0 : -1);
    return own ? `step ${keyword} ${nameOf(own)} ${values ?? ""}`.trimEnd() : null;
  }

  /** Returns false if the request is refused. */
  async #try(request: Request): Promise<boolean> {
    try {
      await this.#ask(request);
      return true;
    } catch (error) {
      if (error instanceof Refused) return false;
      throw error;
    }
  }

  /** Returns the number of steps taken. */
  async #ask(request: Request): Promise<number> {
    const { frames, view } = await this.#client.ask(request);
    this.record.append(frames);
    this.#now_us = view.now_us;
    return frames.length;
  }
}
