// A second run, in a core of its own, to which everything is done that was done to a branch, at the same simulated times.
// Only its start differs. With the same start it is the same run.
import { type Client, Refused } from "../core/client";
import type { Frame, Request } from "../core/types";
import { AHEAD_US } from "./player";
import { BranchRecord, type Life } from "./record";
import type { Schedule } from "./schedule";

/** Steps that the chooser takes, unless somebody is quicker. */
const BY_ITSELF = /^(deliver|give-up|tick|complete-io|complete-snapshot|planned) /;
/** A step that names a connection, one of its lanes, or a message there. These have other numbers in another run. */
const AIMED = /^(deliver|give-up|hold|lose|release|reset|duplicate|retime) (\d+)([ao])?(\.\d+)?( \d+)?$/;
const STEPS_AT_ONCE = 2_000;

export class Twin {
  readonly record = new BranchRecord();
  /** The times of what could not be done here, mostly because its message was not under way. */
  readonly missed: number[] = [];
  readonly #client: Client;
  readonly #schedule: Schedule;
  /** Up to which position the branch is followed. */
  #followed = 0;
  #now_us = 0;

  private constructor(client: Client, schedule: Schedule) {
    this.#client = client;
    this.#schedule = schedule;
  }

  /** Fails as a request does, if the core refuses this start. */
  static async open(client: Client, schedule: Schedule): Promise<Twin> {
    const twin = new Twin(client, schedule);
    await twin.#ask({ do: "open", script: ["zablab script 1", ...schedule.given.map((line) => `given ${line}`), ""].join("\n") });
    return twin;
  }

  /** Catches up with the branch. One call at a time. */
  async follow(branch: BranchRecord): Promise<void> {
    for (let frame; (frame = branch.frame(this.#followed + 1));) {
      if (this.#isDeed(frame)) {
        await this.#repeat(frame, branch);
        this.#followed += 1;
      } else await this.#pass(branch);
    }
    if (!branch.closed || this.record.closed) return;
    // Nothing more is done over there, but here something may still be under way.
    const until_us = (branch.frame(this.#followed)?.at_us ?? 0) + AHEAD_US;
    if (this.#now_us >= until_us) return;
    await this.#reach(until_us);
    if (!await this.#try({ do: "step", count: 1 })) this.record.close();
  }

  /** This run as a link, at one of its positions. It cannot follow any more afterwards. */
  async link(position: number): Promise<string> {
    await this.#client.ask({ do: "seek", branch: 0, position });
    return (await this.#client.ask({ do: "export", as: "zlab" })).data ?? "";
  }

  #isDeed({ position, step }: Frame): boolean {
    return this.#schedule.chosen.has(position) || !BY_ITSELF.test(step ?? "");
  }

  /** Lets the time pass in which nothing is done. A deed may come between two steps of one instant, so these are counted. */
  async #pass(branch: BranchRecord): Promise<void> {
    let until_us = -1;
    let max_steps = 0;
    for (let frame; (frame = branch.frame(this.#followed + 1)) && !this.#isDeed(frame);) {
      max_steps = frame.at_us === until_us ? max_steps + 1 : 1;
      until_us = frame.at_us;
      this.#followed += 1;
    }
    await this.#reach(until_us);
    await this.#ask({ do: "advance", until_us, max_steps });
  }

  /** Takes all steps that are due before a time. */
  async #reach(at_us: number): Promise<void> {
    // A random chooser may leap past it at any step.
    const max_steps = this.#schedule.given.includes("chooser random") ? 1 : STEPS_AT_ONCE;
    let taken = max_steps;
    while (taken === max_steps && this.#now_us < at_us) taken = await this.#ask({ do: "advance", until_us: at_us - 1, max_steps });
  }

  async #repeat({ step, at_us, position }: Frame, branch: BranchRecord): Promise<void> {
    if (!step) return;
    // What is taken out of its turn passes all that is due before it.
    const isEarly = BY_ITSELF.test(step);
    if (!isEarly) await this.#reach(at_us);
    if (step.startsWith("wait ")) {
      if (this.#now_us < at_us) await this.#ask({ do: "act", line: `wait ${at_us - this.#now_us}us` });
      return;
    }
    const line = AIMED.test(step) ? this.#aimed(step, position, branch) : isEarly ? `step ${step}` : step;
    if (line === null || !await this.#try({ do: "act", line, ...(isEarly ? {} : { at_us }) })) this.missed.push(at_us);
  }

  /** The same step for the message of the same kind between the same hosts, or for its connection; null if there is none. */
  #aimed(step: string, position: number, branch: BranchRecord): string | null {
    const [, verb, link, end = "", seq = "", rest = ""] = AIMED.exec(step) ?? [];
    const nameOf = ({ flight }: Life): string => (seq ? flight.id : end ? flight.lane : flight.lane.slice(0, -1));
    const meant = branch.lives.findLast((life) => life.sent < position && nameOf(life) === `${link}${end}${seq}`)?.flight;
    // No frame shows how a connection opens or closes. That has the same number as long as both runs keep in step.
    if (!meant) return this.record.frame(this.record.length - 1)?.step === branch.frame(position - 1)?.step ? `step ${step}` : null;
    const known = seq ? this.record.around(this.record.length - 1).filter((life) => life.end === null) : this.record.lives;
    const alike = known.filter(({ flight }) => flight.from === meant.from && flight.to === meant.to && flight.kind === meant.kind);
    // The oldest message, but the newest connection.
    const own = alike.find(({ flight }) => flight.id === meant.id) ?? alike.at(seq ? 0 : -1);
    return own ? `step ${verb} ${nameOf(own)}${rest}` : null;
  }

  /** False if it is refused. */
  async #try(request: Request): Promise<boolean> {
    try {
      await this.#ask(request);
      return true;
    } catch (error) {
      if (error instanceof Refused) return false;
      throw error;
    }
  }

  /** Gives the number of steps that it took. */
  async #ask(request: Request): Promise<number> {
    const { frames, view } = await this.#client.ask(request);
    this.record.append(frames);
    this.#now_us = view.now_us;
    return frames.length;
  }
}
