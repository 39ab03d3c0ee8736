// A saved lecture whose lessons have changed in later releases.
import { expect, test } from "vitest";

import {
  findChangedItems,
  includeNewSteps,
  omitNewSteps,
} from "../../src/teach/playlist/changed-steps";
import { CURRENT_EDITION } from "../../src/course/lesson/lesson-editions";
import {
  encodePlaylist,
  findPlaylists,
  idOf,
  type Item,
  type Playlist,
} from "../../src/teach/playlist/playlist-format";

const EPOCHS = { is: "lesson", id: "epochs", to: "established", minutes: 8 } as const;
const WHAT_IFS = ["no-accepted", "no-current"];

const lectureOf = (item: Item, edition?: number): Playlist => ({
  use: "lecture",
  title: "",
  items: [item],
  edition,
});
const namesOf = (steps: readonly { name: string }[]): string[] => steps.map(({ name }) => name);

test.each<[string, Playlist, string[], string[]]>([
  [
    "a range of 23c4f9b2",
    lectureOf(EPOCHS),
    ["same-epoch", "counted-once", "no-accepted", "reappears", "no-current"],
    [],
  ],
  ["a range of 1ab33d82", lectureOf({ ...EPOCHS, minutes: 14 }), ["reappears"], WHAT_IFS],
  ["a stated edition", lectureOf(EPOCHS, 2), ["reappears"], WHAT_IFS],
  ["selected steps", lectureOf({ ...EPOCHS, steps: [{ name: "no-current" }] }), [], ["no-current"]],
  ["a whole lesson", lectureOf({ is: "lesson", id: "locks" }), ["variants"], []],
  ["an unchanged range", lectureOf({ ...EPOCHS, to: "promise" }), [], []],
  ["the current edition", lectureOf(EPOCHS, CURRENT_EDITION), [], []],
  ["an unknown lesson", lectureOf({ is: "lesson", id: "constructor" }), [], []],
  ["an assignment", { ...lectureOf(EPOCHS), use: "assignment" }, [], []],
])("the new steps and predictions of %s are found", async (_, lecture, added, asked) => {
  const [change] = await findChangedItems(lecture);
  expect(namesOf(change?.added ?? [])).toEqual(added);
  expect(namesOf(change?.asked ?? [])).toEqual(asked);
});

test("the teacher plans time for the new steps, or leaves them out", async () => {
  const lecture = lectureOf({ ...EPOCHS, from: "promise", minutes: 4 });
  const changes = await findChangedItems(lecture);
  const included = includeNewSteps(lecture, changes);
  const omitted = omitNewSteps(lecture, changes);

  const steps = ["promise", "two-epochs", "synchronization", "established"].map((name) => ({
    name,
  }));
  expect(included.items).toEqual([{ ...lecture.items[0], minutes: 11 }]);
  expect(omitted.items).toEqual([{ ...lecture.items[0], steps }]);
  for (const updated of [included, omitted]) {
    expect(findPlaylists(encodePlaylist(updated)).values).toEqual([updated]);
    expect(await findChangedItems(updated)).toEqual([]);
  }
});

test("the edition does not change the id in hand-in codes", () => {
  expect(idOf(lectureOf(EPOCHS, CURRENT_EDITION))).toBe(idOf(lectureOf(EPOCHS)));
});
