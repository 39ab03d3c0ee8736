// Every form of the fault dialog, filled in and run against the real simulator.
import { expect, test } from "vitest";

import { FORMS } from "../../src/engine/action-definitions";
import type { Lab } from "../../src/engine/model/lab.svelte";
import { activeFaults } from "../../src/lab/actions/active-faults";
import {
  FAULT_NAMES,
  type FaultName,
  FAULTS,
  STAGE_ACTIONS,
} from "../../src/lab/actions/faults/catalog";
import {
  faultLine,
  type Field,
  fieldsOf,
  missingFor,
  validate,
} from "../../src/lab/actions/faults/field-validation";
import { withDuration } from "../../src/lab/actions/script-lines";
import { actionLabel } from "../../src/lab/timeline/action-label";
import { defined } from "../support/defined";
import { detailsOf } from "../support/real";
import { labAfter, pictureOf, PROPOSING, stepUntil } from "../support/scripted";

/** A fault, the fields to change, the last step that it takes, and a predicate that follows. */
type Case = [
  fault: FaultName,
  input: Record<string, string>,
  step: RegExp | string,
  outcome?: string,
];

const SEQUENCES: Record<string, { start: string[]; cases: Case[] }> = {
  processes: {
    start: PROPOSING,
    cases: [
      ["TornWrite", {}, /^crash 3 keep \d+,\d+,[1-9]/, "leads(2)"],
      ["Start", {}, "start 3", "epoch(3) == 2 and state(c1) == CONNECTED"],
      ["PauseUntilExpired", {}, "pause-until-expired c1", "state(c1) == EXPIRED"],
      ["ForceElection", {}, /^reset/, "epoch(1) == 3"],
      ["Pause", {}, "pause 1"],
      ["Resume", {}, "resume 1"],
      ["Crash", { keep: "all" }, "crash 1 keep all", "role(1) == DOWN"],
      ["Myid", { says: "3" }, "myid 1 is 3"],
      ["ZooCfg", {}, "zoo-cfg 1 names 1,2,3"],
      ["Chaos", { seed: "7", every: "2000" }, "chaos seed 7 every 2s times 5"],
      ["StopChaos", {}, "stop-chaos"],
    ],
  },
  "power failures": {
    start: PROPOSING,
    cases: [
      ["LoseSectors", {}, "lose-sectors 3 1", "role(3) == DOWN"],
      ["PowerOff", {}, "power-off 1", "role(1) == DOWN"],
    ],
  },
  "links and messages": {
    start: PROPOSING,
    cases: [
      ["Hold", { from: "3", to: "1", kind: "PROPOSAL" }, /^hold/],
      ["Hold", { from: "3", to: "2" }, /^hold/],
      ["Release", { from: "3", to: "2" }, /^release/, "exists(3,/a) and last_logged(1) == (1,1)"],
      ["ReleaseAll", {}, /^release/],
      [
        "Drop",
        { from: "3", to: "1", kind: "PROPOSAL" },
        /^release/,
        "role(1) == LOOKING and last_logged(1) == (1,1)",
      ],
      ["Reset", { one: "3", other: "2" }, /^reset/, "role(2) == LOOKING"],
      ["Partition", {}, "partition 1 from 3"],
      ["Heal", {}, "heal 1 from 3"],
      ["PartitionOneWay", { from: "c1", to: "1" }, "partition c1->1"],
      ["HealOneWay", { from: "c1", to: "1" }, "heal c1->1"],
      ["Firewall", { from: "c1", to: "1" }, "firewall c1->1"],
      ["BlockPort", { port: "election" }, "block-port 1 election"],
      ["UnblockPort", {}, "unblock-port 1 election"],
      ["Isolate", {}, "partition 1 from 3"],
      ["Delay", { by: "250" }, "delay 1->2 250ms"],
      ["Jitter", {}, "jitter 1->2 100ms"],
      ["PacketLoss", { lost: "5" }, "packet-loss 1->2 5"],
      ["HealAll", {}, "heal"],
    ],
  },
  "disks and clocks": {
    start: PROPOSING,
    cases: [
      ["JumpClock", { by: "-90" }, "jump-clock 1 back 90s"],
      ["DriftClock", { fast: "-3" }, "drift-clock 1 -30000"],
      ["BackupDisk", {}, "backup-disk 1"],
      ["SlowDisk", {}, "slow-disk 1 500ms"],
      ["FillDisk", { left: "9" }, "fill-disk 1 9"],
      ["FreeDisk", {}, "free-disk 1"],
      ["FailDisk", {}, "fail-disk 1", "role(1) == DOWN"],
      ["FlipByte", { of: "record (1,1)" }, "flip-byte 1 record (1,1)"],
      ["Wipe", {}, "wipe 1"],
      ["RestoreDisk", {}, "restore-disk 1"],
      ["Start", {}, "start 1", "last_logged(1) == (1,1)"],
    ],
  },
  "a stuck leader": {
    start: PROPOSING,
    cases: [
      ["StallRequests", {}, "stall-requests 3"],
      ["ResumeRequests", {}, "resume-requests 3"],
    ],
  },
  "a forged vote": {
    start: ["given election-alg 1", "start 1,2"],
    cases: [
      [
        "Forge",
        { leader: "1" },
        /^forge 1->2 vote 1 \(9,9\)/,
        "count(NotificationReceived vote=(1,(9,9))) >= 1",
      ],
    ],
  },
  datagrams: {
    start: ["given election-alg 1", "start all"],
    cases: [["DuplicateAll", {}, "duplicate-all 1->2"]],
  },
};

function fill(fields: Field[], input: Record<string, string>): Field[] {
  return fields.map((field) => {
    if (field.type === "link")
      return { ...field, from: input["from"] ?? field.from, to: input["to"] ?? field.to };
    const value = input[field.name];
    if (value === undefined) return field;
    if (field.type === "servers") return { ...field, value: value.split(",").filter(Boolean) };
    return field.type === "number" ? { ...field, value: Number(value) } : { ...field, value };
  });
}

/** Submits a fault's form, and checks what holds for every fault. */
async function inject(lab: Lab, fault: FaultName, input: Record<string, string>): Promise<void> {
  expect(missingFor(fault, pictureOf(lab)), fault).toBeNull();
  const fields = fill(fieldsOf(fault, pictureOf(lab), null), input);
  expect(validate(fields), fault).toBeNull();

  const line = faultLine(fault, fields);
  const details = detailsOf(line);
  expect(actionLabel(details, null, pictureOf(lab)), fault).not.toBe(details.keyword);
  expect((await lab.queries.describe(withDuration(line, 1))) !== null, fault).toBe(
    FORMS[fault].takesDuration,
  );

  const before = lab.position;
  expect(await lab.edits.act(line), fault).toBe(true);

  // The timeline lets the user drag exactly the faults that the simulator can move.
  const { faults } = await lab.queries.variables(lab.cursor);
  const added = lab.actions.filter(({ position }) => position > before);
  expect(
    added.some((action) => action.details.is_movable),
    fault,
  ).toBe(faults.some(({ position }) => position > before));
}

const COVERED = Object.values(SEQUENCES).flatMap(({ cases }) => cases.map(([fault]) => fault));

// These faults work with the initial values of their forms. They are followed by their repairs.
test.each(
  FAULT_NAMES.filter(
    (fault) =>
      !COVERED.includes(fault) && !STAGE_ACTIONS[fault] && FAULTS[fault].server !== "affected",
  ),
)("%s is narrated, and is listed as active until its repair", async (fault) => {
  const lab = await labAfter(...PROPOSING);
  await inject(lab, fault, {});
  expect(pictureOf(lab).frame.narration).not.toEqual([]);

  for (const { act, repair } of pictureOf(lab).faults?.lasting ?? []) {
    expect(activeFaults(pictureOf(lab)).map(({ description }) => description)).not.toContain(act);
    await inject(lab, defined(repair).act as FaultName, {});
  }
  expect(activeFaults(pictureOf(lab))).toEqual([]);
});

test.each(Object.entries(SEQUENCES))(
  "faults of %s take the intended steps",
  async (_, { start, cases }) => {
    const lab = await labAfter(...start);
    for (const [fault, input, step, outcome] of cases) {
      await inject(lab, fault, input);
      expect(pictureOf(lab).frame.step, fault).toMatch(step);
      if (outcome) await stepUntil(lab, outcome);
    }
  },
);

test("a form targets the selection and rejects invalid input", async () => {
  const picture = pictureOf(await labAfter(...PROPOSING));
  const form = (fault: FaultName, input = {}) =>
    fill(fieldsOf(fault, picture, { kind: "server", sid: 2 }), input);
  expect(faultLine("Partition", form("Partition"))).toBe("partition 2 from 1,3");
  expect(validate(form("Partition", { these: "" }))).toBe("noServer");
  expect(validate(form("Delay", { to: "2" }))).toBe("sameHost");
  expect(validate(form("PacketLoss", { lost: "100" }))).toBe("number");
  expect(missingFor("Start", picture)).toBe("down");
});
