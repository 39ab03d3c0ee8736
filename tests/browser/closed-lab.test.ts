// A page's commands may finish after the user has left the page.
import { expect } from "vitest";

import type { LabApi } from "../../www/src/engine/model/api";
import { test } from "./fixtures";
import { waitFor } from "./harness";
import { en } from "./wording";

test("the lab of a page that was left can be read, and does not play again", async ({ lab }) => {
  const { page } = await lab.open({ route: "#/start" });
  await waitFor(page, () => Reflect.get(window, "zablabDoor")?.lab.picture);
  await page.evaluate(() => (window.location.hash = "#/pieces"));
  await page.getByRole("heading", { name: en("pieces.title") }).waitFor();

  const after = await page.evaluate(() => {
    const { lab } = Reflect.get(window, "zablabDoor") as { lab: LabApi };
    lab.player.toStart();
    lab.player.play();
    return { position: lab.picture?.cursor.position, playing: lab.playing };
  });
  expect(after).toEqual({ position: 0, playing: false });
});
