import { describe, expect, it } from "vitest";
import type { MessageFrame, ServerFrame, Narration, QuorumProgress, LinkDirection } from "../src/core/types";
import { covers, placeCard } from "../src/explain/place";
import type { FlightNow, Picture } from "../src/model/picture";
import type { Moment } from "../src/model/record";
import { isGroup, isText, type Mark } from "../src/pieces/marks";
import { estimate } from "../src/pieces/text";
import { tray as wholeTray, trayPill } from "../src/pieces/tray";
import { drawnFlights, LANE, nearest, usedLinks, type FlightOptions } from "../src/stage/flights";
import { distance, toBox, toSegment } from "../src/stage/geometry";
import { crownBox, layout } from "../src/stage/layout";
import { trackBetween, wallOn } from "../src/stage/links";
import { found } from "../src/stage/reach";
import { trayOf } from "../src/stage/scene";
import { isEqual, steady } from "../src/stage/steady";
import { placeTray } from "../src/stage/tray-place";
import { wallMarks, walls } from "../src/stage/walls";

const board = layout({
  width: 732, height: 604, widths: { word: 96, above: 96, chip: 86, tag: 56 }, servers: [1, 2, 3, 4, 5],
  clients: ["c1"],
});

const now = (id: string, from: string, to: string, progress: number, more: Partial<FlightNow> = {}): FlightNow => {
  const flight: MessageFrame = {
    id, lane: id, from, to, family: "broadcast", letters: "P", kind: "PROPOSAL", reply: false, quiet: false,
    zxid: { epoch: 1, counter: 1 }, ballot: null, fields: [], bytes: 1,
  };
  return { flight, progress, held: false, cut: false, lost: false, ...more };
};

const picture = (flights: FlightNow[], cuts: LinkDirection[] = []): Picture => ({
  cursor: { branch: 0, position: 0, fraction: 0 }, at_us: 0, servers: [], clients: [], cuts, faults: null, flights, moment: null, broken: [], fresh: new Map(), before: new Map(), cutsBefore: null,
  frame: {
    position: 0, at_us: 0, step: null, told: [], noise: false, mark: null, servers: [], trees: [], clients: [], filled: [], faults: null, cuts: null, sent: [], ended: [], held: null, broken: [],
  },
});

const options: FlightOptions = { reduced: false, selection: null, focus: null, hovered: null, walls: [], avoid: null };
const draw = (flights: FlightNow[], more: Partial<FlightOptions> = {}) => {
  const made = picture(flights);
  return drawnFlights(board, made, usedLinks(made, false), { ...options, ...more });
};
const both = (a: string, b: string): LinkDirection[] => [{ from: a, to: b }, { from: b, to: a }];

describe("messages on the board", () => {
  it("are a function of the picture", () => {
    const flights = [now("1", "s1", "s2", 0.3), now("2", "s2", "s1", 0.6)];
    expect(draw(flights)).toEqual(draw(flights));
  });

  it("ride the axis alone, and two lanes when both directions are in use", () => {
    const track = trackBetween(board, "s1", "s2");
    if (!track) throw new Error("no track");
    const [alone] = draw([now("1", "s1", "s2", 0.5)]);
    expect(alone && toSegment(alone, track.from, track.to).distance).toBeLessThan(0.5);
    const apart = draw([now("1", "s1", "s2", 0.5), now("2", "s2", "s1", 0.5)]);
    for (const one of apart) expect(toSegment(one, track.from, track.to).distance).toBeCloseTo(LANE, 1);
    expect(apart[0] && apart[1] && distance(apart[0], apart[1])).toBeCloseTo(2 * LANE, 1);
  });

  it("move apart without a jump", () => {
    let before = draw([now("1", "s1", "s2", 0.5), now("2", "s2", "s1", 0)])[0];
    for (let step = 1; step <= 100; step++) {
      const after = draw([now("1", "s1", "s2", 0.5), now("2", "s2", "s1", step / 100)])[0];
      expect(before && after && distance(before, after)).toBeLessThan(2.5);
      before = after;
    }
  });

  it("stand clear of each other where nothing moves, at either end of all links of a leader", () => {
    const seven = layout({
      width: 1068, height: 618, widths: { word: 96, above: 96, chip: 86, tag: 56 }, servers: [1, 2, 3, 4, 5, 6, 7],
      clients: ["c1"],
    });
    for (const progress of [0.12, 0.5, 0.88]) {
      for (const leader of [1, 4, 7]) {
        const flights = [1, 2, 3, 4, 5, 6, 7].filter((sid) => sid !== leader)
          .map((sid) => now(String(sid), `s${leader}`, `s${sid}`, progress));
        const made = picture(flights);
        const drawn = drawnFlights(seven, made, usedLinks(made, true), { ...options, reduced: true });
        for (const [i, one] of drawn.entries()) {
          for (const other of drawn.slice(i + 1)) expect(distance(one, other)).toBeGreaterThan(2 * one.s);
          for (const server of seven.servers) expect(distance(one, server)).toBeGreaterThan(seven.r + one.s);
        }
      }
    }
  });

  it("break at the wall", () => {
    const cuts = both("s5", "s1");
    const made = walls(board, cuts);
    const [one] = draw([now("1", "s5", "s1", 1, { cut: true, lost: true })], { walls: made });
    const track = trackBetween(board, "s5", "s1");
    const stop = track && wallOn(track, made);
    expect(one?.state).toBe("dropped");
    expect(stop).toBeCloseTo(0.5, 1);
    expect(one && track && distance(one, track.from) < distance(one, track.to)).toBe(true);
  });

  it("wait at the wall, however long they are under way", () => {
    const made = walls(board, both("s5", "s1"));
    const track = trackBetween(board, "s5", "s1");
    const stop = track && wallOn(track, made);
    const places = [0.1, 0.5, 0.95].map((progress) => {
      const [one] = draw([now("1", "s5", "s1", progress, { cut: true })], { walls: made });
      return one && track ? distance(one, track.from) / distance(track.to, track.from) : 1;
    });
    expect(places[0]).toBeLessThan(0.3);
    expect(places[1]).toBeLessThan(stop ?? 0);
    expect(places[2]).toBe(places[1]);
  });

  it("pass beside a wall that is not theirs", () => {
    const cuts = [{ from: "s5", to: "s1" }];
    const made = picture([now("1", "s1", "s5", 0.25)], cuts);
    const [one] = drawnFlights(board, made, usedLinks(made, false), { ...options, walls: walls(board, cuts) });
    const [wall] = walls(board, cuts);
    const track = trackBetween(board, "s1", "s5");
    expect(one && track && toSegment(one, track.from, track.to).distance).toBeCloseTo(LANE, 1);
    expect(one && wall && toSegment(one, wall.from, wall.to).distance).toBeGreaterThan(10);
  });

  it("become a pile when more than six lie in one place", () => {
    expect(draw(Array.from({ length: 6 }, (_, i) => now(String(i), "s1", "s2", 0.5)))).toHaveLength(6);
    const heap = draw(Array.from({ length: 9 }, (_, i) => now(String(i), "s1", "s2", 0.5)));
    expect(heap).toHaveLength(1);
    expect(heap[0]?.under).toBe(8);
  });

  it("are found within 22 pixels", () => {
    const drawn = draw([now("1", "s1", "s3", 0.5), now("2", "s1", "s4", 0.5)]);
    const [one] = drawn;
    if (!one) throw new Error("nothing drawn");
    expect(nearest(drawn, { x: one.x + 15, y: one.y })?.id).toBe(one.id);
    expect(nearest(drawn, { x: 5, y: 5 })).toBeNull();
  });

  it("keep clear of the crown of a leader, who gets them like everybody else", () => {
    const low = board.servers.find(({ sid }) => sid === 4);
    if (!low) throw new Error("no server 4");
    const servers = [{ sid: 4, up: { role: "Leading" } }] as ServerFrame[];
    for (const other of ["s1", "s2", "s3", "s5"]) {
      for (const progress of [0, 1]) {
        const made = { ...picture([now("1", "s4", other, progress), now("2", other, "s4", progress)]), servers };
        for (const one of drawnFlights(board, made, usedLinks(made, false), options)) {
          expect(toBox(one, crownBox(low, board.r)), `${other} at ${progress}`).toBeGreaterThan(board.s * 0.9);
        }
      }
    }
  });

  it("dim when the pointer is on another server", () => {
    const [one, two] = draw([now("1", "s1", "s2", 0.5), now("2", "s3", "s4", 0.5)], { hovered: "s1" });
    expect([one?.alpha, two?.alpha]).toEqual([1, 0.35]);
  });
});

describe("walls", () => {
  const groups = (a: number[], b: number[]): LinkDirection[] => a.flatMap((x) => b.flatMap((y) => both(`s${x}`, `s${y}`)));

  it("stand once between two groups and cross every link between them", () => {
    const made = walls(board, groups([5], [1, 2, 3, 4]));
    expect(made).toHaveLength(1);
    const track = trackBetween(board, "s5", "s1");
    expect(track && wallOn(track, made)).not.toBeNull();
    const free = trackBetween(board, "s1", "s2");
    expect(free && wallOn(free, made)).toBeNull();
  });

  it("are stubs where single links are cut, shorter where only one direction is", () => {
    const [whole] = walls(board, both("s1", "s2"));
    const [half] = walls(board, [{ from: "s1", to: "s2" }]);
    expect(whole && distance(whole.from, whole.to)).toBeCloseTo(54, 0);
    expect(half?.oneWay).toEqual({ from: "s1", to: "s2" });
    expect(half && distance(half.from, half.to)).toBeLessThan(40);
  });

  it("are stubs where the groups are not neighbours on the ring", () => {
    const made = walls(board, groups([1, 3], [2, 4, 5]));
    expect(made.every(({ sides }) => sides.flat().length === 2)).toBe(true);
    expect(made).toHaveLength(6);
  });
});

describe("what leads over a wall", () => {
  const cuts = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => both(`s${a}`, `s${b}`)));
  const made = walls(board, cuts);
  const groove = (a: string, b: string) => {
    const track = trackBetween(board, a, b);
    if (!track) throw new Error("no such way");
    return { key: `${a} ${b} .`, track, width: 11, alpha: 1, used: false };
  };

  it("is a way that is not cut, such as that of a client", () => {
    const [wall] = made;
    if (!wall) throw new Error("no wall");
    expect(wall.sides).toEqual([["s1", "s2"], ["s3", "s4", "s5"]]);
    // Somebody whose way to S4 crosses it.
    const client = { ...groove("s1", "s4"), key: "c1 s4 ." };
    const over = (grooves: ReturnType<typeof groove>[]): number => wallMarks(made, null, 1, grooves, cuts).length - made.length;
    expect(over([client])).toBeGreaterThan(0);
    expect(over([groove("s1", "s4")])).toBe(0);
    expect(over([groove("s1", "s2")])).toBe(0);
  });
});

describe("a card that explains", () => {
  const view = { width: 1000, height: 700 };
  const card = { width: 300, height: 80 };
  const sign = { x: 480, y: 300, width: 40, height: 40 };

  it("stands above what it explains", () => {
    expect(placeCard(sign, card, view)).toEqual({ x: 350, y: 210 });
  });

  it("covers neither that nor a piece or a wall, as long as there is room", () => {
    const others = [{ x: 300, y: 180, width: 300, height: 100 }, { x: 300, y: 350, width: 400, height: 60 }, { x: 540, y: 280, width: 60, height: 60 }];
    const place = { ...placeCard(sign, card, view, others), ...card };
    for (const one of [sign, ...others]) expect(covers(place, one)).toBe(false);
  });

  it("stays in the window", () => {
    const place = placeCard({ x: 2, y: 2, width: 20, height: 20 }, card, view);
    expect(place.x).toBeGreaterThanOrEqual(0);
    expect(place.y).toBeGreaterThanOrEqual(22);
  });
});

describe("a place between the pieces", () => {
  it("of a long wall is the link that ends there", () => {
    const cuts = [1, 2, 3, 4].flatMap((sid) => both("s5", `s${sid}`));
    const all = walls(board, cuts);
    const [wall] = all;
    for (const other of ["s1", "s4"]) {
      const track = trackBetween(board, "s5", other);
      const share = track && wallOn(track, all);
      if (!wall || !track || share === null) throw new Error("no wall there");
      const point = { x: track.from.x + (track.to.x - track.from.x) * share, y: track.from.y + (track.to.y - track.from.y) * share };
      expect(found(point, { board, cuts, drawn: [], walls: all, grooves: [] })).toEqual({ kind: "way", a: other, b: "s5" });
    }
    expect(found({ x: 5, y: 5 }, { board, cuts, drawn: [], walls: all, grooves: [] })).toBeNull();
  });
});

describe("a value that stays", () => {
  it("is the one before as long as nothing in it has changed", () => {
    const same = steady<{ a: number[]; b: { c: string | null } }>();
    const first = same({ a: [1, 2], b: { c: null } });
    expect(same({ a: [1, 2], b: { c: null } })).toBe(first);
    const second = same({ a: [1, 2], b: { c: "x" } });
    expect([second === first, second.b.c]).toEqual([false, "x"]);
    expect(isEqual({ a: undefined }, { b: undefined })).toBe(false);
    expect(isEqual([1], [1, 2])).toBe(false);
  });
});

describe("the tray", () => {
  const server = (sid: number, role: string, leader: number | null, tray: boolean): ServerFrame =>
    ({ sid, up: { role, leader, tray: tray ? { of: "acks" } : null } }) as ServerFrame;
  const told = (host: string): Moment => ({ position: 0, at_us: 0, told: [{ host }] as Narration[] });

  it("is that of the leader whom the sentence is about, though another one leads, too", () => {
    const servers = [server(1, "Following", 3, false), server(2, "Leading", 2, true), server(3, "Leading", 3, true)];
    const whose = (host: string): number | undefined => trayOf({ servers, moment: told(host) }, null)?.sid;
    expect([whose("s1"), whose("s2"), whose("s3"), whose("c1")]).toEqual([3, 2, 3, 2]);
    expect(trayOf({ servers, moment: told("s3") }, { kind: "server", sid: 2 })?.sid).toBe(2);
  });

  it("names its owner in each form, and no candidate on a vote that may come", () => {
    const votes: QuorumProgress = {
      of: "votes", candidate: 2, epoch: null, zxid: null, have: 1, need: 2,
      slots: [{ sid: 1, state: "in" }, { sid: 2, state: "expected" }, { sid: 3, state: "open" }],
    };
    const words = { owner: "S1", title: "S1: votes for S2", short: "S1: for S2", count: "1/2" };
    const texts = (marks: Mark[]): string[] => marks.flatMap((mark) => (isGroup(mark) ? texts(mark.marks) : isText(mark) ? [mark.text] : []));
    expect(texts(trayPill(votes, words, estimate).marks)).toEqual(["S1", "2", "1/2"]);
    expect(texts(wholeTray(votes, words, estimate).marks)).toEqual([words.title, "1/2", "2", "S1", "?", "S2", "S3"]);
  });

  it("hides no message where there is room beside the ways", () => {
    const ways = board.servers.flatMap((a, i) => board.servers.slice(i + 1).flatMap((b) => trackBetween(board, `s${a.sid}`, `s${b.sid}`) ?? []));
    expect(placeTray(board, { width: 150, height: 60 }, ways)?.covered).toBeLessThan(1);
  });

  it("lies on no piece", () => {
    const place = placeTray(board, { width: 150, height: 60 }, []);
    expect(place).not.toBeNull();
    for (const server of board.servers) {
      expect(place && distance({ x: place.x + 75, y: place.y + 30 }, server)).toBeGreaterThan(board.r + 30);
    }
  });
});
