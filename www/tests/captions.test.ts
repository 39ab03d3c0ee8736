// The sentences for narration items and trace events, and the choice of a step's caption.
// scenarios.test.ts applies the same style rules to every scenario.
import { readdir, readFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";

import type { ClientFrame, MessageFrame } from "../src/core/types";
import { captionFor, type Scene, sentencesFor } from "../src/i18n/caption";
import { LANGUAGES } from "../src/i18n/language";
import { NARRATED_EVENTS } from "../src/i18n/narrate";
import { isKey, loadBundles, setLanguage } from "../src/i18n/t.svelte";
import { styleDefects } from "./support/captions";
import { at, EVENTS } from "./support/events";
import { line } from "./support/frames";
import { playedFrames } from "./support/real";

const client = { host: "c1", name: "alice", session: "0x1f" } as ClientFrame;
const EMPTY: Scene = { servers: [], clients: [], flights: [] };
const HOSTS = ["S", "C"];

test("every trace event has an example", () => {
  expect([...new Set(EVENTS.map(({ event }) => event))].sort()).toEqual(
    [...NARRATED_EVENTS].sort(),
  );
});

test("every narration key in the simulator's sources has a message", async () => {
  await setLanguage("en");
  await loadBundles("recording");
  const directory = new URL("../../sim/src/lab/frames/narration/", import.meta.url);
  const files = await readdir(directory);
  const sources = await Promise.all(
    files.map((file) => readFile(new URL(file, directory), "utf8")),
  );
  const literals = sources
    .join()
    .matchAll(/(?:new|item|about)\("([a-z.]+)"|"([a-z]+(?:\.[a-z]+)+)"/g);
  const keys = [...literals].map(([, argument, dotted]) => `step.${argument ?? dotted}`);
  expect(keys.length).toBeGreaterThan(60);
  expect(keys.filter((key) => !isKey(key))).toEqual([]);
});

describe.each(LANGUAGES)("in %s", (language) => {
  test("every event has a short sentence that begins with the actor", async () => {
    await setLanguage(language);
    const texts = EVENTS.map((item) => captionFor(EMPTY, [item]).text);
    expect(texts.flatMap((text) => styleDefects(text, language, HOSTS))).toEqual([]);
  });

  test("the faults of real clients and processes have short sentences too", async () => {
    await setLanguage(language);
    await loadBundles("recording");
    const args = {
      op: { op: { code: 1, path: "/a" } },
      server: { hosts: ["s2"] },
      client: { hosts: ["c2"] },
      code: { text: "1" },
    };
    const faults = ["request", "reply", "disconnect", "expire", "expire.other", "auth"];
    const keys = [...faults.map((fault) => `client.fault.${fault}`), "halted.exit"];
    const texts = keys.map((tells) => captionFor(EMPTY, [{ tells, host: "c1", args }]).text);
    expect(texts.flatMap((text) => styleDefects(text, language, HOSTS))).toEqual([]);
  });

  test.each(["leader-election", "write-path"])("the captions of %s are as recorded", async (id) => {
    await setLanguage(language);
    const script = new URL(`../../lessons/course/${id}/script.txt`, import.meta.url);
    const frames = await playedFrames(await readFile(script, "utf8"));
    const captions = frames
      .filter(({ noise, told }) => !noise && told.length > 0)
      .map(({ told }) => captionFor(EMPTY, told).text);
    await expect(`${captions.join("\n")}\n`).toMatchFileSnapshot(
      `fixtures/captions/${id}.${language}.txt`,
    );
  });
});

describe("a step", () => {
  const leader = { hosts: ["s2"] };
  const switched = { tells: "vote.adopted.Sid", host: "s1", args: { leader } };
  const quorum = {
    tells: "votes.quorum",
    host: "s1",
    args: { leader, have: { number: 2 }, all: { number: 3 } },
  };

  test("has its most important item as the caption, and lists each sentence once", async () => {
    await setLanguage("en");
    expect(captionFor(EMPTY, [switched, quorum])).toEqual({
      text: "S1 switches its vote to S2: same epoch and zxid, higher server id.",
      hosts: ["s1", "s2"],
      message: null,
    });
    expect(sentencesFor(EMPTY, [switched, quorum, quorum]).map(({ text }) => text)).toEqual([
      "S1 switches its vote to S2: same epoch and zxid, higher server id.",
      "S1 sees a quorum for S2 (2 of 3 votes).",
    ]);
    expect(captionFor(EMPTY, []).text).toBe("");
  });

  test("names a message by its kind, zxid and direction", async () => {
    await setLanguage("en");
    const flight = {
      id: "12a.7",
      kind: "PROPOSAL",
      zxid: { epoch: 1, counter: 2 },
      from: "s3",
      to: "s1",
    } as MessageFrame;
    const scene = { ...EMPTY, flights: [{ flight }] as Scene["flights"] };
    expect(captionFor(scene, [line("FaultInjected", { Hold: { lane: "12a", seq: 7 } })])).toEqual({
      text: "The network holds PROPOSAL 1:2 S3→S1 until it is released.",
      hosts: ["s3", "s1"],
      message: "12a.7",
    });
  });

  test("abbreviates the prefix of a recipe's znode", async () => {
    await setLanguage("en");
    const op = { op: { code: 2, path: "/line/_c_0000000100000001-lock-0000000000" } };
    expect(captionFor(EMPTY, [{ tells: "client.asks", host: "c1", args: { op } }]).text).toBe(
      "C1 calls delete /line/…lock-0000000000.",
    );
  });

  test("names a session by its client", async () => {
    await setLanguage("en");
    const expired = [at("SessionExpired", { session: "0x1f" })];
    expect(captionFor({ ...EMPTY, clients: [client] }, expired).text).toMatch(
      /^S4 expires ALICE's session/,
    );
    expect(captionFor(EMPTY, expired).text).toMatch(/^S4 expires a client's session/);
  });

  test("gets a generic sentence, not a key, for an unknown event or item", async () => {
    await setLanguage("en");
    const unknown = [
      at("Teleported"),
      at("constructor"),
      { tells: "new.item", host: "s4", args: {} },
    ];
    expect(sentencesFor(EMPTY, unknown).map(({ text }) => text)).toEqual(["S4 records an event."]);
  });
});
