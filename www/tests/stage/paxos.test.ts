import { describe, expect, it } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import {
  PAXOS_DEFAULT,
  paxosActions,
  paxosScript,
  supportsPreset,
} from "../../src/engine/model/setups/paxos-presets";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import type { ProposalNumber } from "../../src/engine/types";
import { familyOf, proposalOf } from "../../src/stage/pieces/paxos-messages";
import { realPort } from "../support/real";

describe("Paxos messages", () => {
  it("belong to the family of their phase", () => {
    expect(familyOf({ kind: "PROMISE", family: "election" })).toBe("paxos1");
    expect(familyOf({ kind: "ACCEPTED", family: "broadcast" })).toBe("paxos2");
    expect(familyOf({ kind: "NOTIFICATION", family: "election" })).toBe("election");
  });

  it("show the accepted proposal, or else the requested ballot", () => {
    const ballot = { round: 3, proposer: "P2" };
    const empty = { ballot, promised: null, accepted: null, value: null };
    const reporting = { ...empty, accepted: { round: 1, proposer: "P1" }, value: "v1" };
    expect(proposalOf({ paxos: reporting })).toEqual({ number: "1·P1", round: 1, value: "v1" });
    expect(proposalOf({ paxos: empty })).toEqual({ number: "3·P2", round: 3, value: "" });
    expect(proposalOf({})).toBeNull();
  });
});

describe("a proposal number", () => {
  async function read(text: string): Promise<ProposalNumber | null> {
    const lab = new Lab(realPort());
    const number = await lab.queries.proposalNumber(text);
    lab.dispose();
    return number;
  }

  it.each([
    [" 4 ", 4, null],
    ["3.1", 3, 1],
    ["3·P2", 3, 2],
    ["(12, p2)", 12, 2],
    ["（４，５）", 4, 5],
    ["4。1", 4, 1],
    ["[1,a]", 1, 1],
  ])("is read from %s", async (text, round, proposer) => {
    expect(await read(text)).toEqual({ round, proposer });
  });

  it.each(["", "0", "-1", "1 2", "1e3", "3.", "3.1.2", "n", "4294967296"])(
    "is not %j",
    async (text) => {
      expect(await read(text)).toBeNull();
    },
  );
});

describe("a new Paxos run", () => {
  it("is written as a script", () => {
    expect(paxosScript(PAXOS_DEFAULT)).toBe(
      [
        SCRIPT_HEADER,
        "given paxos acceptors 3",
        "given paxos proposers 2",
        "given paxos learners 1",
        "given seed 1",
        "given delay 10ms",
        "given fsync-time 1ms",
        "",
      ].join("\n"),
    );
    expect(paxosScript({ ...PAXOS_DEFAULT, peers: true })).toContain("given paxos peers 3\n");
  });

  it("offers only presets that it has enough processes for", () => {
    const alone = { ...PAXOS_DEFAULT, proposers: 1, preset: "partitioned" } as const;
    expect(supportsPreset("partitioned", alone)).toBe(false);
    expect(paxosActions(alone)).toEqual(['P1: propose "v1"']);
    expect(paxosActions({ ...PAXOS_DEFAULT, preset: "partitioned" })).toEqual([
      "partition P2 from A3",
      "partition P1 from A1",
      'P1: propose "v1"',
      'P2: propose "v2"',
    ]);
  });
});
