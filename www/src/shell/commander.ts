// Carries commands out that came by a key. What a key means is in keys.ts.
import { tick } from "svelte";

import { asked } from "../diagram/asked.svelte";
import type { LabApi, StepBy } from "../model/api";
import { serverHost } from "../model/hosts";
import type { Selection } from "../model/picture";
import { type ActId, type Form, possible } from "./acts";
import type { Meant } from "./keys";
import type { Palette } from "./palette.svelte";
import type { Tab } from "./tabs";

/** What only the page itself can do. */
export type PageActs = {
  select: (selection: Selection) => void;
  showTab: (tab: Tab) => void;
  /** To the form in which a client asks for something. */
  write: (form?: Form) => void;
  menu: () => void;
  /** Opens and closes the space-time diagram. */
  diagram: () => void;
  help: () => void;
  share: () => void;
  repeat: (text?: string) => void;
  leave: () => void;
};

const SPEEDS = [0.25, 0.5, 1, 2, 4];
/** PageUp and PageDown go this share of the axis. */
const PAGE = 0.01;

/** The key of a button that may not be there. */
const press = (button: string): void => document.querySelector<HTMLElement>(button)?.click();

/** What the pieces say of themselves, one after the other, and what is wrong with them. */
const stateWords = (): string => [...document.querySelectorAll(".stage [data-host], .stage [data-lasting], .bears")]
  .map((piece) => piece.getAttribute("aria-label") ?? piece.textContent).join(". ");

export class Commander {
  readonly #lab: LabApi;
  readonly #palette: Palette;
  readonly #page: PageActs;

  constructor(lab: LabApi, palette: Palette, page: PageActs) {
    this.#lab = lab;
    this.#palette = palette;
    this.#page = page;
  }

  run({ command, digit }: Meant): void {
    const lab = this.#lab;
    const page = this.#page;
    switch (command) {
      case "toggle": return lab.toggle();
      case "forward": return void lab.stepForward();
      case "back": return void lab.stepBack();
      case "nextMark": return void lab.stepForward({ chapter: true });
      case "lastMark": return void lab.stepBack({ chapter: true });
      case "nextOwn": return void lab.stepForward(this.#own());
      case "lastOwn": return void lab.stepBack(this.#own());
      case "start": return lab.toStart();
      case "end": return lab.toEnd();
      case "pageForward": return lab.seekStory(lab.storyNow + lab.duration * PAGE);
      case "pageBack": return lab.seekStory(lab.storyNow - lab.duration * PAGE);
      case "slower": return this.#speed(-1);
      case "faster": return this.#speed(1);
      case "select": return this.#select(digit ?? 0);
      case "restart": return this.#restart();
      case "cut": return this.#cut();
      case "healAll": return this.#palette.healAll();
      case "hold": return this.#palette.take(this.#held() ? "release" : "hold");
      case "drop":
      case "deliver":
      case "duplicate":
      case "ahead":
      case "behind":
      case "wall":
      case "more":
        return this.#palette.take(command);
      case "rename": return press("[data-rename]");
      case "nextPart": return press(".lesson .on");
      case "lastPart": return press(".lesson [data-last]");
      case "find": return this.#find();
      case "state": return page.repeat(stateWords());
      case "write": return page.write();
      case "nextBranch": return this.#branch(1);
      case "lastBranch": return this.#branch(-1);
      case "undo": return void lab.undo();
      case "redo": return void lab.redo();
      case "story":
      case "server":
      case "message":
      case "votes":
      case "log":
      case "tree":
      case "clients":
      case "sessions":
      case "checks":
        page.showTab(command);
        return void this.#toPane();
      case "diagram": return page.diagram();
      case "repeat": return page.repeat();
      case "copy": return page.share();
      case "help": return page.help();
      case "menu": return page.menu();
      case "leave": return this.#leave();
    }
  }

  /** Whoever asks for a pane by a key goes on in it by keys. */
  async #toPane(): Promise<void> {
    await import("./Inspector.svelte");
    await tick();
    document.getElementById("pane")?.focus();
  }

  /** Only the steps of the server that is selected. */
  #own(): StepBy {
    const { selection } = this.#lab;
    return selection?.kind === "server" ? { server: selection.sid } : {};
  }

  /** The search is a part of the diagram. */
  #find(): void {
    asked.search = true;
    if (!document.querySelector("section.diagram")) this.#page.diagram();
  }

  /** A link that is selected is cut, or healed if it is cut. */
  #cut(): void {
    const { picture } = this.#lab;
    const selection = this.#meant();
    if (!picture) return;
    const heals = "doing" in possible("heal", selection, picture) && !("doing" in possible("cut", selection, picture));
    this.#palette.take(heals ? "heal" : "cut", selection);
  }

  #speed(by: number): void {
    const now = SPEEDS.indexOf(this.#lab.speed);
    const next = SPEEDS[Math.min(SPEEDS.length - 1, Math.max(0, now + by))];
    if (next !== undefined) this.#lab.setSpeed(next);
  }

  /** A server's piece gets the focus too, so that its own keys work. */
  #select(sid: number): void {
    if (!this.#lab.picture?.servers.some((server) => server.sid === sid)) return;
    this.#page.select({ kind: "server", sid });
    document.querySelector<HTMLElement>(`[data-host="${serverHost(sid)}"]`)?.focus();
  }

  #restart(): void {
    const { picture } = this.#lab;
    const selection = this.#meant();
    if (!picture) return;
    const fits = (act: ActId): boolean => "doing" in possible(act, selection, picture);
    this.#palette.take(fits("start") ? "start" : "crash", selection);
  }

  /** What a key does something to: nothing yet for who has gone on to another piece than the one that was selected. */
  #meant(): Selection {
    const elsewhere = document.querySelector('[data-host][aria-pressed="false"]:focus-visible');
    return elsewhere ? null : this.#lab.selection;
  }

  /** Escape leaves the tool in hand, else what is selected: no later act is done to what one only looked at. */
  #leave(): void {
    if (this.#palette.tool === null) this.#page.select(null);
    this.#page.leave();
  }

  #held(): boolean {
    const { picture, selection } = this.#lab;
    return picture !== null && "doing" in possible("release", selection, picture);
  }

  #branch(by: number): void {
    const { lanes } = this.#lab;
    const now = lanes.findIndex(({ current }) => current);
    const next = lanes[(now + by + lanes.length) % lanes.length];
    if (next && !next.current) void this.#lab.switchBranch(next.id);
  }
}
