// sim/tests/narrate.rs checks the terminal's key moments against the same file.
import { expect, test } from "vitest";

import script from "../../sim/tests/key-moments.txt?raw";
import { played } from "./support/played";
import { loadCore } from "./support/real";

test("the page has the key moments that `run --narrate` prints", async () => {
  await loadCore();
  const { record } = await played(script);
  const times = record.keyMoments(Infinity).map(({ at_us }) => (at_us / 1e6).toFixed(3));
  expect(times).toEqual(script.match(/\d+\.\d{3}/g));
});
