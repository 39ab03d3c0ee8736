// sim/tests/narrate.rs checks the terminal's beats against the same file.
import { expect, test } from "vitest";

import script from "../../../sim/tests/beats.txt?raw";
import { Lab } from "../../src/engine/model/lab.svelte";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { rowsOf } from "../../src/lab/transcript/rows";
import { defined } from "../support/defined";
import { played } from "../support/played";
import { realPort } from "../support/real";

test("the page has the lines that `run --narrate` prints", async () => {
  const { record } = await played(script);
  const times = rowsOf(record, record.lines.upTo(Infinity)).map(({ at_us }) =>
    (at_us / 1e6).toFixed(3),
  );
  expect(times).toEqual(script.match(/\d+\.\d{3}/g));
});

test("simultaneous actions are one beat, although each has its own request", async () => {
  const lab = new Lab(realPort());
  const actions = ["crash 1", "crash 2"];
  await lab.opener.open(`${SCRIPT_HEADER}\ngiven servers 5\ngiven established`, actions);
  const beats = defined(lab.recording).record.beats(lab.position);
  expect(beats.map(({ sentences }) => sentences)).toMatchObject([
    [{ key: "phase.crash", args: { servers: { hosts: ["s1", "s2"] } } }],
  ]);
});
