// The tool in hand: a fault that waits for its target. A tool whose target is selected already
// works at once. What a tool does is in acts.ts.
import type { LabApi } from "../model/api";
import { scriptHost, serverHost } from "../model/hosts";
import type { Picture, Selection } from "../model/picture";
import type { Dragged } from "../stage/drag";
import {
  type ActId, connecting, type Form, hasTarget, type Hindrance, isHarmed, isTool, type Move, possible, type Possible, type Tool,
} from "./acts";
import { moving } from "./arrival";

/** How long it is said that there is nothing to use a tool on. */
const SAID_MS = 4000;
/** What is said of a message that was aimed at, where nothing on the stage shows why a tool does not work. */
const FINAL: readonly Hindrance[] = ["noDatagram", "notFirst", "noOther", "waits"];

/** Why nothing was done, as the key of its words. */
type Useless = `none.${Tool | "heal" | "ahead" | "behind" | "arrival"}` | `why.${Hindrance}`;

export class Palette {
  /** True while all faults are shown to choose from. */
  showsAll = $state(false);
  readonly #lab: LabApi;
  readonly #form: (form: Form) => void;
  #tool = $state.raw<ActId | null>(null);
  /** The first of the two ends that a cut needs; the servers on one side of a wall. */
  #marked = $state.raw<readonly number[]>([]);
  /** The client that is to be connected. */
  #client = $state.raw<string | null>(null);
  #useless = $state.raw<Useless | null>(null);
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `form` opens the form in which the selected client asks for something. */
  constructor(lab: LabApi, form: (form: Form) => void) {
    this.#lab = lab;
    this.#form = form;
  }

  get tool(): ActId | null { return this.#tool; }
  get marked(): readonly number[] { return this.#marked; }
  get client(): string | null { return this.#client; }
  /** Why what was just asked for cannot be done. */
  get useless(): Useless | null { return this.#useless; }

  /** Takes a tool, or uses it at once on what it is meant for. */
  take(act: ActId, selection = this.#lab.selection): void {
    if (this.#tool === act) {
      this.leave();
      return;
    }
    const { picture, playing } = this.#lab;
    if (!picture) return;
    this.leave();
    const now = possible(act, selection, picture);
    if ("doing" in now) {
      void this.do(now);
      return;
    }
    if (FINAL.includes(now.why)) return this.#say(`why.${now.why}`);
    // While it plays, the next message comes soon.
    const soon = playing && ["hold", "drop", "deliver"].includes(act);
    if (isTool(act) && !soon && !hasTarget(act, picture)) {
      this.#say(`none.${act}`);
      return;
    }
    this.#tool = act;
    this.#marked = act === "cut" && selection?.kind === "server" ? [selection.sid] : [];
  }

  healAll(): void {
    this.leave();
    const { picture } = this.#lab;
    if (!picture) return;
    if (isHarmed(picture)) void this.#lab.act("heal");
    else this.#say("none.heal");
  }

  leave(): void {
    clearTimeout(this.#timer);
    this.#useless = null;
    this.#tool = null;
    this.#marked = [];
    this.#client = null;
  }

  /** Something on the stage was chosen. True if the tool took it. */
  aim(target: Selection): boolean {
    const act = this.#tool;
    const { picture } = this.#lab;
    if (act === null || target === null || !picture || isWalking()) return false;
    if (act === "connect") return this.#aimConnect(target, picture);
    if (act === "wall") return target.kind !== "server" || this.#mark(target.sid);
    if (act === "cut" && target.kind === "server") return this.#aimCut(target.sid);
    // A client can be crashed, too, but it is a server that was asked for.
    if (act === "crash" && target.kind === "client") return true;
    const now = possible(act, target, picture);
    if (!("doing" in now)) {
      if (FINAL.includes(now.why)) this.#say(`why.${now.why}`);
      return false;
    }
    this.leave();
    void this.do(now);
    return true;
  }

  async do(what: Possible): Promise<boolean> {
    if (!("doing" in what)) return false;
    const { doing } = what;
    if ("line" in doing) {
      const first = await this.#lab.act(doing.line);
      return first && doing.then !== undefined ? this.#lab.act(doing.then) : first;
    }
    if ("step" in doing) return this.#lab.step(doing.step);
    if ("move" in doing) return this.#move(doing.id, doing.move);
    if ("all" in doing) this.showsAll = true;
    else if ("form" in doing) this.#form(doing.form);
    else this.#wait(doing.tool);
    return true;
  }

  /** Builds the wall between the servers that are marked and all others. */
  build(): void {
    const these = this.#marked;
    const those = (this.#lab.picture?.servers ?? []).map(({ sid }) => sid).filter((sid) => !these.includes(sid));
    if (these.length === 0) return;
    this.leave();
    void this.#cut(these, those);
  }

  /** Something was dragged over the stage, and let go. */
  async dragged(what: Dragged): Promise<void> {
    this.leave();
    if (what.is === "off") return this.take("drop", { kind: "flight", id: what.id });
    if (what.is === "along") return void this.#move(what.id, what.share);
    const { links } = what;
    const [these, those] = [[...new Set(links.map(([a]) => a))], [...new Set(links.map(([, b]) => b))]];
    // As one act if that says it, so that one undo takes it back.
    if (these.length * those.length === links.length) return this.#cut(these, those);
    for (const one of these) await this.#cut([one], links.filter(([a]) => a === one).map(([, b]) => b));
  }

  async #cut(these: readonly number[], those: readonly number[]): Promise<void> {
    const { picture } = this.#lab;
    if (!picture) return;
    const names = (sids: readonly number[]): string => sids.map((sid) => scriptHost(serverHost(sid), picture)).join(",");
    await this.#lab.act(`cut ${names(these)} from ${names(those)}`);
  }

  /** One server at least stays on the other side. */
  #mark(sid: number): true {
    const marked = this.#marked.includes(sid) ? this.#marked.filter((one) => one !== sid) : [...this.#marked, sid];
    if (marked.length !== this.#lab.picture?.servers.length) this.#marked = marked.sort((a, b) => a - b);
    return true;
  }

  async #move(id: string, move: Move): Promise<boolean> {
    const { picture, course } = this.#lab;
    const step = picture && course && moving(id, move, picture, course.record);
    if (step) return this.#lab.step(step);
    this.#say(`none.${move === "ahead" || move === "behind" ? move : "arrival"}`);
    return false;
  }

  #say(useless: Useless): void {
    clearTimeout(this.#timer);
    this.#useless = useless;
    this.#timer = setTimeout(() => { this.#useless = null; }, SAID_MS);
  }

  /** A tool that waits for servers: those behind a wall, or the one for the selected client. */
  #wait(tool: ActId): void {
    const { selection } = this.#lab;
    this.#tool = tool;
    this.#client = selection?.kind === "client" ? selection.host : null;
  }

  #aimConnect(target: NonNullable<Selection>, picture: Picture): boolean {
    const client = picture.clients.find(({ host }) => host === this.#client);
    if (!client || target.kind !== "server") return false;
    this.leave();
    void this.#lab.act(connecting(client.name, target.sid, picture.servers.map(({ sid }) => sid)));
    return true;
  }

  #aimCut(sid: number): boolean {
    const [first] = this.#marked;
    if (first === undefined) {
      this.#marked = [sid];
      return false;
    }
    // The first one again: it still waits for the other.
    if (first === sid) return true;
    const way = { kind: "way", a: serverHost(first), b: serverHost(sid) } as const;
    this.leave();
    const { picture } = this.#lab;
    if (picture) void this.do(possible("cut", way, picture));
    return true;
  }
}

/** Whoever goes from message to message with the arrows is still choosing; Enter takes one. */
const isWalking = (): boolean => window.event instanceof KeyboardEvent && window.event.key.startsWith("Arrow");
