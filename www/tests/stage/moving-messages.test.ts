// During playback, a message travels from rim to rim, keeps its form, and never turns back.
import { readFile } from "node:fs/promises";
import { beforeAll, expect, test } from "vitest";

import type { Picture } from "../../src/engine/model/picture/picture";
import { WorkerClient } from "../../src/engine/worker-client";
import { distance, distanceToBox, fitsIn, overlaps } from "../../src/stage/ensemble/geometry";
import type { Arrangement } from "../../src/stage/ensemble/layout/types";
import {
  boxAt,
  placeAt,
  planJourneys,
  progressIn,
  type ShownMessage,
} from "../../src/stage/ensemble/message-journeys";
import { placeMessages } from "../../src/stage/ensemble/message-positions";
import { messagePlacer } from "../../src/stage/ensemble/moving-messages";
import { buildScene } from "../../src/stage/ensemble/scene";
import type { Scene } from "../../src/stage/ensemble/scene-items";
import { defined } from "../support/defined";
import { momentAt, playFrames, recordOf } from "../support/moments";
import { loadCore, realPort } from "../support/real";
import { STAGES } from "../support/stage-defects";

type Step = { picture: Picture; scene: Scene };

const OPTIONS = { selected: null };

let client: WorkerClient;
beforeAll(async () => {
  await loadCore();
  const ignore = (): void => undefined;
  client = new WorkerClient(realPort(), { loading: ignore, ready: ignore, failed: expect.fail });
});

async function stepsOf(
  name: string,
  arrangement: Arrangement,
  stage: keyof typeof STAGES = "1280x720",
): Promise<Step[]> {
  const file = new URL(`../../../lessons/scenarios/${name}.txt`, import.meta.url);
  const frames = await playFrames(client, await readFile(file, "utf8"));
  const record = recordOf(frames);
  return frames.map(({ position }) => {
    const { picture, path } = momentAt(record, position);
    return {
      picture,
      scene: defined(buildScene(picture, { ...STAGES[stage], arrangement, path })),
    };
  });
}

const RUNS = [
  ["paxos/paxos-successive-proposals", "line-up", "1280x720"],
  ["paxos/paxos-competing-proposals", "ring", "1280x720"],
  ["elections/five-server-election", "line-up", "390x844"],
  ["availability/split-brain", "line-up", "1280x720"],
  ["sync/sync-diff", "ring", "390x844"],
] as const;
const PROGRESS = Array.from({ length: 21 }, (_, index) => index / 20);

test.for(RUNS)(
  "messages go from rim to rim in %s, as a %s at %s",
  async ([name, arrangement, stage]) => {
    let count = 0;
    for (const { scene, picture } of await stepsOf(name, arrangement, stage)) {
      const { layout } = scene;
      const flights = picture.flights.filter(({ cut }) => !cut);
      for (const journey of planJourneys(scene, flights)) {
        const { track, slot } = journey;
        const places = PROGRESS.map((progress) => placeAt(journey, progress));
        const shares = places.map(({ share }) => share);
        const end = placeAt(journey, 1);
        const reach = layout.metrics.zone / 2;
        expect(shares).toEqual([...shares].sort((a, b) => a - b));
        expect(distance(end, track.to)).toBeLessThan(reach);
        expect(end.scale).toBeLessThan(0.5);
        expect(fitsIn(boxAt(journey, 0.5), layout, -0.01)).toBe(true);
        if (slot === 0)
          expect(distanceToBox(track.from, boxAt(journey, 0))).toBeLessThan(2 * reach);
        count += 1;
      }
    }
    expect(count).toBeGreaterThan(20);
  },
);

test.for(RUNS)(
  "a step changes no form or place in %s, as a %s at %s",
  async ([name, arrangement, stage]) => {
    const place = messagePlacer();
    let before: ShownMessage[] = [];
    for (const { scene, picture } of await stepsOf(name, arrangement, stage)) {
      const after = place(scene, { ...picture, isMoving: true }, OPTIONS);
      for (const shown of after) {
        const old = before.find(({ message }) => message.id === shown.message.id);
        const now = picture.flights.find(({ flight }) => flight.id === shown.message.id);
        if (!old || !now || now.cut || now.lost) continue;
        expect(shown.form).toBe(old.form);
        const moved = distance(placeAt(old, now.progress), placeAt(shown, now.progress));
        // A vote grows when it gets the label of its age.
        const isAlike =
          old.track === shown.track && old.piece.box.height === shown.piece.box.height;
        if (isAlike) expect(moved).toBeLessThan(6);
      }
      before = after;
    }
  },
);

test.for(RUNS)(
  "playback starts where messages rest in %s, as a %s at %s",
  async ([name, arrangement, stage]) => {
    for (const { scene, picture } of await stepsOf(name, arrangement, stage)) {
      const place = messagePlacer();
      const resting = place(scene, { ...picture, isMoving: false }, OPTIONS);
      const waiting = place(scene, { ...picture, isMoving: true }, OPTIONS);
      for (const shown of waiting) {
        const old = resting.find(({ message }) => message.id === shown.message.id);
        if (old?.stacked.length === 0) expect(shown).toBe(old);
      }

      const flights = picture.flights.map((now) => ({ ...now, progress: now.progress + 1e-9 }));
      for (const shown of place(scene, { ...picture, flights, isMoving: true }, OPTIONS)) {
        const old = resting.find(({ message }) => message.id === shown.message.id);
        const progress = progressIn(picture.flights, shown);
        // A message that is already landing slides there.
        if (!old || progress > 0.85) continue;
        expect(distance(placeAt(old, progress), placeAt(shown, progress))).toBeLessThan(0.01);
      }
    }
  },
);

test("opposite directions use opposite sides of a link", async () => {
  const steps = await stepsOf("sync/sync-diff", "line-up");
  const { scene, picture } = defined(steps.find(({ picture }) => picture.flights.length > 0));
  const now = defined(picture.flights[0]);
  const flights = [
    { ...now, flight: { ...now.flight, id: "there", from: "s1", to: "s2" } },
    { ...now, flight: { ...now.flight, id: "back", from: "s2", to: "s1" } },
  ];
  const [there, back] = planJourneys(scene, flights).map((journey) => boxAt(journey, 0.5));
  expect(overlaps(defined(there), defined(back), -3)).toBe(false);
});

test("a blocked message stops before the partition, wherever it had got to", async () => {
  const steps = await stepsOf("availability/split-brain", "line-up");
  const { scene, picture } = defined(
    steps.find(({ picture }) => picture.flights.some(({ cut, flight }) => cut && !flight.vote)),
  );
  const blocked = defined(picture.flights.find(({ cut, flight }) => cut && !flight.vote));
  const gap = defined(scene.partition?.gaps[0]);
  for (const progress of [0.1, 0.8]) {
    const place = messagePlacer();
    const moment = { cursor: picture.cursor, isMoving: true };
    place(scene, { ...moment, flights: [{ ...blocked, cut: false, progress }] }, OPTIONS);
    const journey = defined(place(scene, { ...moment, flights: [blocked] }, OPTIONS)[0]);
    const side = Math.sign(journey.track.from.x - gap.x);
    expect(Math.sign(placeAt(journey, 1).x - gap.x)).toBe(side);
    expect(placeAt(journey, 1).scale).toBe(1);
  }
});

test("a pause shows as many names as a seek, and a seek forgets the playback", async () => {
  const steps = await stepsOf("paxos/paxos-competing-proposals", "line-up");
  const named = (messages: ShownMessage[]) => messages.filter(({ form }) => form !== "token");
  for (const [index, { scene, picture }] of steps.entries()) {
    const place = messagePlacer();
    for (const step of steps.slice(Math.max(0, index - 3), index + 1)) {
      place(step.scene, { ...step.picture, isMoving: true }, OPTIONS);
    }
    const sought = placeMessages(scene, picture.flights, OPTIONS);
    const paused = place(scene, { ...picture, isMoving: false }, OPTIONS);
    expect(named(paused).length).toBeGreaterThanOrEqual(named(sought).length);

    const cursor = { ...picture.cursor };
    expect(place(scene, { ...picture, cursor, isMoving: false }, OPTIONS)).toEqual(sought);
  }
});

test("on a phone, a message that travels alone has its name", async () => {
  const steps = await stepsOf("availability/split-brain", "line-up", "390x844");
  const forms = steps.flatMap(({ scene, picture }) =>
    picture.flights.flatMap((now) => planJourneys(scene, [now]).map(({ form }) => form)),
  );
  expect(forms.length).toBeGreaterThan(100);
  expect(forms).not.toContain("token");
});
