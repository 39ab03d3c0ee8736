// A user who performs seeded random actions with the mouse, a finger and the keyboard.
import { createHash } from "node:crypto";
import { fileURLToPath } from "node:url";

import type { Dialog, FileChooser, Page, Request } from "playwright-core";

import { SPEED_MAX } from "../../www/src/engine/model/playback/playback-speed";
import { PATIENCE_MS } from "./harness";
import { assertNoPageErrors, reportPageError } from "./page-errors";
import { type Control, installRandomControls, type Point } from "./random-controls";
import { en, zh } from "./wording";

/** The longest step that the player accepts in one frame. */
const FRAME_MS = 100;
/** After this many actions on other pages, the user returns to the page under test. */
const ACTIONS_ELSEWHERE_MAX = 4;

const PLAY_LABELS = (["embed", "lesson", "story", "timeline"] as const).flatMap((page) => [
  en(`${page}.play`),
  zh(`${page}.play`),
]);
const KEYS = [
  ..."abcdefghiklmnoprstuvwxyDFINPRS12345.,<>[]{}-=/?",
  ..."Space Enter Enter Escape Escape Escape Tab Tab Shift+Tab Backspace Delete".split(" "),
  ..."ArrowLeft ArrowRight ArrowUp ArrowDown Shift+ArrowLeft Shift+ArrowRight".split(" "),
  ..."Home End PageUp PageDown Control+z Control+z Control+Shift+z".split(" "),
];
const TEXTS = [
  ...["", " ", "0", "1", "2", "5", "-1", "1.5", "250", "99999999999999999999", "1:3", "2s"],
  ...["/", "/a", "/a/b", "a//", "leader", "选举", "🙂", "<b>&\"'\\", "%", "(", "x".repeat(300)],
  ...["ls /", "create /a 1", "create -e -s /a", "get -w /a", "set /a 2", "delete /a", "help"],
  ...["crash 1", "given servers 5\nstart all\nrun for 1s", "tickTime=1\nserver.1=a:1:2"],
];
const FILES = [
  "sim/tests/recordings/tiny.zrec",
  "lessons/scenarios/sync/sync-snap.txt",
  "tests/released/2f6717f/counterexample.zlab",
  "tests/released/3e6f5fc/progress.json",
];

/** Random numbers that depend only on a text. */
export class Random {
  readonly #seed: string;
  #draws = 0;

  constructor(seed: string) {
    this.#seed = seed;
  }

  /** At least 0, and less than 1. */
  fraction(): number {
    this.#draws += 1;
    return (
      createHash("sha1").update(`${this.#seed} ${this.#draws}`).digest().readUInt32BE() / 2 ** 32
    );
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.fraction() * items.length)] as Item;
  }
}

export class RandomUser {
  /** One line for each action so far. */
  readonly log: string[] = [];
  readonly #page: Page;
  readonly #seed: string;
  readonly #hasTouch: boolean;
  readonly #downloads = new Set<Request>();
  #random: Random;

  constructor(page: Page, seed: string, hasTouch: boolean) {
    this.#page = page;
    this.#seed = seed;
    this.#hasTouch = hasTouch;
    this.#random = new Random(seed);
  }

  /** Performs `count` actions, starting on the open page. Throws at the page's first error. */
  async run(count: number): Promise<void> {
    const stopListening = this.#listen();
    const home = new URL(this.#page.url()).hash;
    let actionsElsewhere = 0;

    for (let index = 0; index < count; index += 1) {
      // With numbers of its own, an action does not depend on how many the previous ones drew.
      this.#random = new Random(`${this.#seed} ${index}`);
      await unlessStuck(this.#nextFrame());
      const isHome = pageOf(new URL(this.#page.url()).hash) === pageOf(home);
      actionsElsewhere = isHome ? 0 : actionsElsewhere + 1;
      if (actionsElsewhere > ACTIONS_ELSEWHERE_MAX) await this.#goTo(home);
      else await unlessStuck(this.#act());
    }

    await this.#wait(3);
    await this.#nextFrame();
    stopListening();
  }

  /** Answers the browser's own dialogs, and tracks downloads. Returns a function that stops it. */
  #listen(): () => void {
    const page = this.#page;
    const ondialog = (dialog: Dialog): void => {
      this.log.push(`  accept ${dialog.type()} "${dialog.message()}"`);
      void dialog.accept();
    };
    const onfilechooser = (chooser: FileChooser): void => {
      const file = this.#random.pick(FILES);
      this.log.push(`  choose ${file}`);
      const path = fileURLToPath(new URL(`../../${file}`, import.meta.url));
      // The next action may already have removed the field.
      chooser.setFiles(path).catch(() => this.log.push("  the file was not accepted"));
    };
    const onrequest = (request: Request): void => {
      // The request of a worker that is terminated early never ends.
      const isWorker = request.url().includes("worker");
      if (request.resourceType() === "script" && !isWorker) this.#downloads.add(request);
    };
    const onend = (request: Request): void => void this.#downloads.delete(request);

    page.on("dialog", ondialog).on("filechooser", onfilechooser).on("request", onrequest);
    page.on("requestfinished", onend).on("requestfailed", onend);
    return () => {
      page.off("dialog", ondialog).off("filechooser", onfilechooser).off("request", onrequest);
      page.off("requestfinished", onend).off("requestfailed", onend);
    };
  }

  /** Lets the previous action take effect, and checks for errors. */
  async #nextFrame(): Promise<void> {
    const caught = await this.#page.evaluate(async (ms) => {
      await window.clock.tick(ms);
      return window.randomControls?.caughtErrors();
    }, FRAME_MS);
    if (caught === undefined)
      await this.#page.evaluate(installRandomControls, {
        pageSeed: this.#random.fraction(),
        playLabels: PLAY_LABELS,
      });
    for (const error of caught ?? []) reportPageError(`shown by the page: ${error}`);
    assertNoPageErrors();
  }

  #act(): Promise<void> {
    const actions: [percent: number, perform: () => Promise<void>][] = [
      [68, () => this.#useControl()],
      [13, () => this.#press(this.#random.pick(KEYS))],
      [5, () => this.#clickPicture()],
      [5, () => this.#drag()],
      [2, () => this.#turnWheel()],
      [6, () => this.#watch()],
      [1, () => this.#resize()],
    ];
    let rest = this.#random.fraction() * 100;
    for (const [percent, perform] of actions) {
      rest -= percent;
      if (rest < 0) return perform();
    }
    throw new Error("the percentages add up to less than 100");
  }

  async #useControl(): Promise<void> {
    const control = await this.#chooseControl(this.#random.chance(0.3));
    if (!control) return this.#press("Escape");
    if (control.kind === "select") {
      this.log.push(`focus ${control.name}`);
      return this.#press(this.#random.pick(["ArrowDown", "ArrowUp", "Home", "End"]));
    }

    await this.#click(control, control.name);
    if (control.kind !== "field") return;
    if (this.#random.chance(0.7)) await this.#press("Control+a");
    const text = this.#random.pick(TEXTS);
    this.log.push(`type ${JSON.stringify(text.slice(0, 50))}`);
    await this.#page.keyboard.insertText(text);
    if (this.#random.chance(0.5)) await this.#press("Enter");
  }

  async #click({ x, y }: Point, name: string): Promise<void> {
    const usual = this.#hasTouch ? "tap" : "click";
    const how = this.#random.chance(0.9) ? usual : this.#random.pick(["double", "right"]);
    this.log.push(`${how === usual ? how : `${how}-click`} ${name} at ${x},${y}`);
    if (how === "tap") await this.#page.touchscreen.tap(x, y);
    else if (how === "double") await this.#page.mouse.dblclick(x, y);
    else await this.#page.mouse.click(x, y, { button: how === "right" ? "right" : "left" });
  }

  async #press(key: string): Promise<void> {
    this.log.push(`press ${key}`);
    await this.#page.keyboard.press(key);
  }

  /** Reaches the pieces that have no control, such as links and messages in flight. */
  async #clickPicture(): Promise<void> {
    await this.#click(await this.#choosePoint(), "the picture");
  }

  async #drag(): Promise<void> {
    const control = this.#random.chance(0.5) ? await this.#chooseControl(false) : null;
    const from = control?.kind === "other" ? control : await this.#choosePoint();
    const to = await this.#choosePoint();
    this.log.push(`drag from ${from.x},${from.y} to ${to.x},${to.y}`);

    const { mouse } = this.#page;
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move(to.x, to.y, { steps: 2 });
    await this.#wait(1);
    await mouse.up();
  }

  async #turnWheel(): Promise<void> {
    const { x, y } = await this.#choosePoint();
    const distance = this.#random.pick([-400, 400]);
    this.log.push(`turn the wheel by ${distance} at ${x},${y}`);
    await this.#page.mouse.move(x, y);
    await this.#page.mouse.wheel(0, distance);
  }

  /** Lets playback advance at the highest speed, which then stays selected. */
  async #watch(): Promise<void> {
    this.log.push("watch at the highest speed");
    await this.#page.evaluate((speed) => {
      for (const lab of window.randomControls?.labs() ?? []) lab.player.setSpeed(speed);
    }, SPEED_MAX);
    await this.#wait(10);
  }

  /** Turns the screen by 90 degrees, which selects another layout. */
  async #resize(): Promise<void> {
    const size = this.#page.viewportSize();
    if (!size || (await this.#page.evaluate(() => document.fullscreenElement !== null))) return;
    this.log.push(`resize to ${size.height}×${size.width}`);
    await this.#page
      .setViewportSize({ width: size.height, height: size.width })
      .catch((error: unknown) => {
        // The window enters full screen before the document says so.
        if (!String(error).includes("fullscreen window")) throw error;
      });
  }

  async #goTo(hash: string): Promise<void> {
    this.log.push(`go to ${hash.slice(0, 60)}`);
    await this.#page.evaluate((hash) => (window.location.hash = hash), hash);
  }

  async #wait(frames: number): Promise<void> {
    await this.#page.evaluate(
      async ({ frames, ms }) => {
        for (let frame = 0; frame < frames; frame += 1) await window.clock.tick(ms);
      },
      { frames, ms: FRAME_MS },
    );
  }

  async #chooseControl(prefersPlay: boolean): Promise<Control | null> {
    // A menu or dialog whose code is still loading would be missed on a slow machine.
    while (this.#downloads.size > 0) {
      const requests = [...this.#downloads];
      this.#downloads.clear();
      await Promise.allSettled(requests.map((request) => request.response()));
      await this.#wait(1);
    }
    return this.#page.evaluate(
      ({ seed, prefersPlay }) => window.randomControls?.choose(seed, prefersPlay) ?? null,
      { seed: this.#random.fraction(), prefersPlay },
    );
  }

  #choosePoint(): Promise<Point> {
    return this.#page.evaluate(
      ({ across, down }) => window.randomControls?.pointInPicture(across, down) ?? { x: 0, y: 0 },
      { across: this.#random.fraction(), down: this.#random.fraction() },
    );
  }
}

/** Input events and `evaluate` have no timeout, and never finish in a page that is stuck. */
async function unlessStuck(work: Promise<void>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error("the page does not respond")), PATIENCE_MS);
  });
  await Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}

/** The part of a route that names the kind of page. Several routes lead to the lab. */
function pageOf(hash: string): string {
  const [page = "lab"] = /(?<=^#\/)(learn\/)?\w+/.exec(hash) ?? [];
  return ["scenario", "bug"].includes(page) ? "lab" : page;
}
