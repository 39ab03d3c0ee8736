import { describe, expect, it } from "vitest";

import type { MessageFrame } from "../src/engine/types";
import {
  PAXOS_DEFAULT,
  paxosActions,
  paxosScript,
  supportsPreset,
} from "../src/engine/model/setups/paxos-presets";
import { SCRIPT_HEADER } from "../src/engine/model/setups/presets";
import { familyOf, proposalOf } from "../src/stage/pieces/paxos-messages";

describe("Paxos messages", () => {
  const flight = (kind: string, fields: Record<string, string>): MessageFrame => ({
    id: "1a.0",
    lane: "1a",
    from: "s1",
    to: "s11",
    family: "election",
    letters: "X",
    kind,
    reply: false,
    quiet: false,
    zxid: null,
    ballot: null,
    fields: Object.entries(fields).map(([name, value]) => ({ name, value })),
    bytes: 1,
  });

  it("belong to the family of their phase", () => {
    expect(familyOf(flight("PROMISE", {}))).toBe("paxos1");
    expect(familyOf(flight("ACCEPTED", {}))).toBe("paxos2");
    expect(familyOf(flight("NOTIFICATION", {}))).toBe("election");
  });

  it("show the accepted proposal, or else the requested ballot", () => {
    expect(
      proposalOf(flight("PROMISE", { ballot: "(3,P2)", accepted: "(1,P1)", value: "v1" })),
    ).toEqual({ number: "1·P1", round: 1, value: "v1" });
    expect(proposalOf(flight("PROMISE", { ballot: "(3,P2)", accepted: "none" }))).toEqual({
      number: "3·P2",
      round: 3,
      value: "",
    });
    expect(proposalOf(flight("NOTIFICATION", { leader: "3" }))).toBeNull();
  });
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
