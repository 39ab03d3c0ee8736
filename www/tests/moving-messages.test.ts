// During playback, a message continues from where it is, and does not return along its link.
import { readFile } from "node:fs/promises";
import { beforeAll, expect, test } from "vitest";

import type { Picture } from "../src/engine/model/picture/picture";
import { WorkerClient } from "../src/engine/worker-client";
import { centerOf, distance } from "../src/stage/ensemble/geometry";
import type { Arrangement } from "../src/stage/ensemble/layout/types";
import { boxAt, shareAt, traveledBy } from "../src/stage/ensemble/message-glide";
import { type PlacedMessage, placeMessages } from "../src/stage/ensemble/message-positions";
import { messagePlacer } from "../src/stage/ensemble/moving-messages";
import { buildScene } from "../src/stage/ensemble/scene";
import type { Scene } from "../src/stage/ensemble/scene-items";
import { defined } from "./support/defined";
import { momentAt, playFrames, recordOf } from "./support/moments";
import { loadCore, realPort } from "./support/real";
import { STAGES } from "./support/stage-defects";

type Step = { picture: Picture; scene: Scene };

const OPTIONS = { selected: null };

let client: WorkerClient;
beforeAll(async () => {
  await loadCore();
  const ignore = (): void => undefined;
  client = new WorkerClient(realPort(), { loading: ignore, ready: ignore, failed: expect.fail });
});

async function stepsOf(name: string, arrangement: Arrangement): Promise<Step[]> {
  const file = new URL(`../../lessons/scenarios/${name}.txt`, import.meta.url);
  const frames = await playFrames(client, await readFile(file, "utf8"));
  const record = recordOf(frames);
  return frames.map(({ position }) => {
    const { picture, path } = momentAt(record, position);
    return {
      picture,
      scene: defined(buildScene(picture, { ...STAGES["1280x720"], arrangement, path })),
    };
  });
}

/** Plays the steps. Returns how far each message is from where it had got to, and how far ahead. */
function movesIn(steps: readonly Step[]): { length: number; ahead: number }[] {
  const place = messagePlacer();
  let before: PlacedMessage[] = [];
  return steps.flatMap(({ scene, picture }) => {
    const after = place(scene, { ...picture, isMoving: true }, OPTIONS);
    const moves = after.flatMap(({ message, track, share, box }) => {
      const old = before.find((one) => one.message.id === message.id);
      if (!old) return [];
      const traveled = traveledBy(old, picture.flights);
      // A message follows its link when the hosts move.
      const from = old.track === track ? boxAt(old, traveled) : box;
      const length = distance(centerOf(from), centerOf(box));
      return { length, ahead: (share - shareAt(old, traveled)) * track.length };
    });
    before = after;
    return moves;
  });
}

test.for([
  ["paxos/paxos-successive-proposals", "line-up"],
  ["paxos/paxos-competing-proposals", "ring"],
  ["elections/five-server-election", "line-up"],
  ["availability/split-brain", "line-up"],
  ["sync/sync-diff", "ring"],
] as const)("no message turns back or leaps in %s, as a %s", async ([name, arrangement]) => {
  const moves = movesIn(await stepsOf(name, arrangement));
  expect(moves.length).toBeGreaterThan(20);
  expect(Math.min(...moves.map(({ ahead }) => ahead))).toBeGreaterThan(-1);
  expect(Math.max(...moves.map(({ length }) => length))).toBeLessThan(80);
});

test("a pause shows as many names as a seek, and a seek forgets the playback", async () => {
  const steps = await stepsOf("paxos/paxos-competing-proposals", "line-up");
  const named = (messages: PlacedMessage[]) => messages.filter(({ form }) => form !== "token");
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
