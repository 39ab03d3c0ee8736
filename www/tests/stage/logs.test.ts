// The Logs view: what its rows claim, how it follows a repair, and that it fits.
import { describe, expect, test } from "vitest";

import { formatZxid } from "../../src/i18n/format";
import { endOf, layoutLogs } from "../../src/stage/logs/layout";
import { drawMotion } from "../../src/stage/logs/entry-animation";
import { fitRows, FOLD_HEIGHT } from "../../src/stage/logs/fit-rows";
import { legendOf } from "../../src/stage/logs/legend";
import { drawScene } from "../../src/stage/logs/scene";
import { baseSpans, logsTable } from "../../src/stage/logs/align-by-zxid";
import { DIMMED } from "../../src/stage/dimming";
import { isGroup } from "../../src/stage/pieces/marks";
import { NO_SUBJECT } from "../../src/stage/subject";
import { NO_FOCUS } from "../support/no-focus";
import { defined } from "../support/defined";
import type { FlightNow } from "../../src/engine/model/picture/picture";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { t } from "../../src/i18n/t.svelte";
import { thinned } from "../support/part";
import { played, type Played, playedFile } from "../support/played";

const ROOM = { width: 1000, height: 500 };

/** The distinct texts of a server's row during a run, in order. */
function historyOf(run: Played, sid: number): string[] {
  const texts = run.pictures.map((picture) => {
    const { rows } = logsTable(picture);
    const { base, cells, repair } = rows.find(({ server }) => server.sid === sid) ?? {};
    const entries = [...(cells ?? [])].sort(([a], [b]) => a - b).slice(-3);
    return [
      repair && `pin ${formatZxid(repair.last)}`,
      repair?.is_announced && repair.choice?.why,
      base && `${base.kind} ${formatZxid(base.zxid)}`,
      ...entries.map(([, { entry, state }]) => `${formatZxid(entry.zxid)} ${state}`),
    ]
      .filter(Boolean)
      .join(", ");
  });
  return texts.filter((text, index) => text !== texts[index - 1]);
}

test("TRUNC removes an entry, and the entries of the DIFF stay in memory until NEWLEADER", async () => {
  expect(historyOf(await playedFile("scenarios/sync/sync-trunc-diff"), 3)).toMatchSnapshot();
});

test("the key explains the pins and the states on screen, and nothing else", async () => {
  const run = await playedFile("scenarios/sync/sync-trunc-diff");
  const keys = run.pictures.map((one) => legendOf(logsTable(one)).map(({ text }) => text));
  const firstWith = (text: string): number => keys.findIndex((key) => key.includes(text));
  expect(firstWith(t("logs.pin.reported"))).toBeGreaterThan(0);
  expect(firstWith(t("logs.pin.other"))).toBeGreaterThan(firstWith(t("logs.pin.reported")));
  expect(keys[0]).not.toContain(t("stage.key.memory"));
  expect(keys.at(-1)).not.toContain(t("stage.key.stored"));
});

test("a snapshot does not cover the folded entries after it", async () => {
  const run = await playedFile("scenarios/storage/corrupt-snapshot");
  const restarted = run.pictures.find(
    ({ servers: [first] }) => first?.up?.role === "Looking" && first.log[0]?.zxid.counter === 13,
  );
  if (!restarted) throw new Error("S1 does not restart from its snapshot");
  const table = logsTable(restarted);
  const layout = layoutLogs(table, ROOM);
  const fold = layout.slotOf(table.columnOf({ epoch: 1, counter: 14 }));
  const items = drawScene({ ...table, rows: table.rows.slice(0, 1) }, layout);
  expect(fold?.zxid).toBeNull();
  expect(items.find(({ x }) => x === fold?.x)?.marks).toHaveLength(1);
});

test("SNAP replaces a log, which is never drawn as empty", async () => {
  const history = historyOf(await playedFile("scenarios/sync/sync-snap"), 2);
  expect(history.slice(0, 6)).toMatchSnapshot();
});

test("SNAP strikes out an entry that the leader lacks, and the snapshot does not cover it", async () => {
  const run = await playedFile("scenarios/recovery/old-leader-gets-snap");
  expect(historyOf(run, 3).at(-1)).toBe("pin 1:5, snap.other, snapshot 2:1, 1:5 truncated");

  const last = run.pictures.at(-1);
  const row = last && logsTable(last).rows[2];
  expect(row?.base && baseSpans(row, 0, row.base.end)).toEqual([
    { first: 0, last: 3 },
    { first: 5, last: 5 },
  ]);
});

test("a row does not change when a commit happens that its server has not learned", async () => {
  const run = await playedFile("scenarios/recovery/commit-messages-lost");
  let unlearned = 0;
  for (const picture of run.pictures) {
    for (const { server, cells } of logsTable(picture).rows) {
      for (const { entry, state } of cells.values()) {
        if (entry.state !== "acked") continue;
        unlearned += 1;
        expect(state).toBe(server.up ? "disk" : "stored");
      }
    }
  }
  expect(unlearned).toBeGreaterThan(0);
});

test.each([
  "course/catching-up/script",
  "scenarios/sync/sync-snap",
  "scenarios/recovery/old-leader-gets-snap",
])("in %s, no row has a hole where a committed entry belongs", async (name) => {
  const run = await playedFile(name);
  const committed = new Set(
    run.pictures.flatMap(({ frame }) =>
      frame.servers.flatMap(({ log }) =>
        log.filter(({ state }) => state === "applied").map(({ zxid }) => formatZxid(zxid)),
      ),
    ),
  );
  const holes = run.pictures.flatMap((picture) => {
    const { rows, columns } = logsTable(picture);
    return rows.flatMap((row) =>
      columns.slice(0, Math.max(0, endOf(row))).flatMap((zxid, column) => {
        const isCovered = row.cells.has(column) || column <= (row.base?.end ?? -1);
        const label = zxid ? formatZxid(zxid) : "a fold";
        return (!zxid || committed.has(label)) && !isCovered
          ? `step ${picture.frame.position}: S${row.server.sid} lacks ${label}`
          : [];
      }),
    );
  });
  expect(committed.size).toBeGreaterThan(3);
  expect(holes).toEqual([]);
});

test("an entry keeps its column after it has left every server's memory", async () => {
  const run = await playedFile("course/catching-up/script");
  const picture = run.pictures.find(({ frame }) => frame.syncs?.[0]?.why === "snap.old");
  if (!picture) throw new Error("no snapshot is sent");
  const { columns, leader } = logsTable(picture);
  expect(picture.servers[2]?.log).toHaveLength(3);
  expect(columns.map((zxid) => zxid && formatZxid(zxid)).join(" ")).toBe(
    "1:1 1:2 1:3 1:4 1:5 2:1 2:2 2:3 2:4",
  );
  // The leader took a snapshot when it began to lead. Entry 2:1 is no longer in its committedLog.
  expect([[...(leader?.cells.keys() ?? [])].sort(), leader?.base?.end, leader?.bracket]).toEqual([
    [5, 6, 7, 8],
    4,
    { first: 6, last: 8 },
  ]);
});

test("an entry travels along its column with the progress of its message", async () => {
  const run = await playedFile("scenarios/sync/sync-trunc-diff");
  const picture = run.pictures.find(({ frame }) => frame.sent[0]?.kind === "PROPOSAL");
  const now = picture?.flights.find(({ flight }) => flight.kind === "PROPOSAL");
  if (!picture || !now) throw new Error("no proposal is sent");
  const table = logsTable(picture);
  const layout = layoutLogs(table, ROOM);
  const ys = [0, 0.5, 1].flatMap((progress) =>
    drawMotion(table, layout, [{ ...now, progress }], () => 0).carried.map(({ y }) => y),
  );
  // S2 sends upwards to S1.
  const path = [layout.yOf(2), ...ys, layout.yOf(1)];
  expect(new Set(path).size).toBe(5);
  expect(path).toEqual([...path].sort((a, b) => b - a));
});

test("a mode's pill fades only while a message covers it", async () => {
  const run = await playedFile("scenarios/sync/sync-trunc-diff");
  const isAck = ({ flight }: FlightNow) => flight.kind === "ACK" && flight.from === "s3";
  const picture = run.pictures.find(({ flights }) => flights.some(isAck));
  if (!picture) throw new Error("S3 sends no ACK");
  const table = logsTable(picture);
  const pillOpacity = (height: number, flights: FlightNow[]) => {
    const layout = layoutLogs(table, { ...ROOM, height });
    const { marks } = drawMotion(table, layout, flights, () => 0);
    const pills = marks.filter(isGroup).filter(({ spoiler }) => spoiler);
    const pill = pills.find(({ dy }) => dy === layout.yOf(3));
    return pill && (pill.alpha ?? 1);
  };

  const acks = picture.flights.filter(isAck).map((ack) => ({ ...ack, progress: 0 }));
  expect(pillOpacity(220, acks)).toBeLessThan(0.5);
  expect(pillOpacity(220, [])).toBe(1);
  expect(pillOpacity(340, acks)).toBe(1);
});

describe("what a text names", async () => {
  const run = await played(`${SCRIPT_HEADER}
given servers 7
given log all: (1,1)..(1,20)
start all
run until all(s in all: serving(s)) within 20s
`);
  const table = logsTable(defined(run.pictures.at(-1)));
  const subject = { ...NO_SUBJECT, hosts: new Set(["s2", "s6"]), zxids: ["1:9"] };

  test.each([
    [560, true, []],
    [365, false, []],
    [300, false, [4, 5]],
    [225, false, [1, 3, 4, 5]],
  ])(
    "on a phone %i high, the note gives way, and then the other rows",
    (height, hasNote, folded) => {
      const fitted = fitRows(table, { width: 370, height }, subject);
      expect(fitted).toMatchObject({ hasNote, folded });
      const room = { width: 370, height: height - (folded.length > 0 ? FOLD_HEIGHT : 0) };
      expect(layoutLogs(fitted.table, room).height).toBe(room.height);
    },
  );

  test("no row is folded without a text", () => {
    expect(fitRows(table, { width: 370, height: 225 }, NO_SUBJECT).folded).toEqual([]);
  });

  test("its column is unfolded, and the others are dimmed", () => {
    const room = { width: 370, height: 480 };
    const column = table.columnOf({ epoch: 1, counter: 9 });
    expect(layoutLogs(table, room).slotOf(column)?.zxid).toBeNull();

    const focus = { ...NO_FOCUS, zxids: ["1:9"] };
    const items = drawScene(table, layoutLogs(table, room, [column]), { ...subject, focus });
    const alphasOf = (zxid: string) =>
      new Set(
        items
          .find(({ key }) => key === zxid)
          ?.marks.filter(isGroup)
          .map(({ alpha }) => alpha),
      );
    expect(alphasOf("1:9")).toEqual(new Set([undefined]));
    expect(alphasOf("1:20")).toEqual(new Set([DIMMED.entry]));
    expect(JSON.stringify(items)).not.toContain('"spot"');
  });
});

test.each(thinned([1, 3, 9], 2))(
  "with %i servers, the columns fit, the pins are unfolded, and the rows stay",
  async (count) => {
    const run = await played(`${SCRIPT_HEADER}
given servers ${count}
given log all: (1,1)..(1,4)
given log ${count}: (1,5)..(1,40)
start all
run until all(s in all: serving(s)) within 20s
`);
    for (const room of [{ width: 370, height: 480 }, { width: 940, height: 440 }, ROOM]) {
      const places = new Set<string>();
      for (const picture of run.pictures.filter(
        (_, step, all) => step % 25 === 0 || step === all.length - 1,
      )) {
        const table = logsTable(picture);
        const layout = layoutLogs(table, room);
        places.add(table.rows.map(({ server }) => layout.yOf(server.sid)).join());
        expect(Math.max(...layout.slots.map(({ x, width }) => x + width))).toBeLessThanOrEqual(
          layout.right,
        );
        if (!layout.isNarrow) expect(layout.height).toBe(room.height);
        for (const { last } of table.rows.flatMap(({ repair }) => repair ?? [])) {
          expect(layout.slotOf(table.columnOf(last))?.zxid).toEqual(last);
        }
        expect(JSON.stringify(drawScene(table, layout))).not.toMatch(/NaN|undefined|null/);
      }
      expect(places.size).toBe(1);
    }
  },
);

test("a snapshot does not cover an entry that only a stopped server has", async () => {
  const run = await played(`${SCRIPT_HEADER}
given servers 5
given log all: (1,1)
given log 5: (1,2)
start 1,2,3,4
run for 2s
crash 1
wipe 1
start 1
run until serving(1) within 5s
`);
  const table = logsTable(defined(run.pictures.at(-1)));
  const row = defined(table.rows[0]);
  expect(table.columns.map((zxid) => zxid && formatZxid(zxid))).toEqual(["1:1", "1:2"]);
  expect(row.base).toEqual({ kind: "snapshot", zxid: { epoch: 2, counter: 0 }, end: 1 });
  expect(baseSpans(row, 0, 1)).toEqual([{ first: 0, last: 0 }]);
  expect([...row.inSnapshot.keys()]).toEqual([0]);
});
