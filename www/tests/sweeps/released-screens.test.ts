// The addresses of the stories' screens that release 56064f86 gave out.
import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import { formatZxid } from "../../src/i18n/format";
import { openScenario } from "../../src/manual/open-scenario";
import { casesOfPart, thinned } from "../support/part";
import { realPort } from "../support/real";

const FILE = new URL("../../../tests/released/56064f86/moments.txt", import.meta.url);
const SCREENS = readFileSync(FILE, "utf8").trimEnd().split("\n");

const lab = new Lab(realPort());

/** Each server's role and last zxid, or what it has accepted in Paxos. */
const serversIn = ({ stepPicture }: Lab): string[] =>
  (stepPicture?.servers ?? []).map(({ up, paxos }) => {
    if (paxos) return JSON.stringify(paxos.up?.accepted ?? null);
    return up ? `${up.role}@${formatZxid(up.last_logged)}` : "down";
  });

test.each(casesOfPart(thinned(SCREENS, 12)))("%s", async (line) => {
  const [address = ""] = line.split(" ");
  expect(await openScenario(lab, address)).not.toBeNull();
  expect([address, ...serversIn(lab)].join(" ")).toBe(line);
});
