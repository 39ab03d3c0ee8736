// The project's ESLint rules, run through the real configuration.
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { ESLint } from "eslint";
import { expect, test } from "vitest";

import config, { unlinted } from "../../eslint.config.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const eslint = new ESLint({ cwd: root, overrideConfigFile: true, overrideConfig: config });

/** Returns the lines on which `rule` reports a problem if the file at `path` contains `text`. */
async function reportedLines(rule: string, path: string, text: string): Promise<number[]> {
  const results = await eslint.lintText(text, { filePath: root + path });
  const messages = results.flatMap((result) => result.messages);
  expect(messages.filter(({ ruleId }) => ruleId === null)).toEqual([]);
  return messages.filter(({ ruleId }) => ruleId === rule).map(({ line }) => line);
}

const logic = (text: string, path = "www/src/engine/model/a.ts"): Promise<number[]> =>
  reportedLines("zablab/no-protocol-logic", path, text);
const colors = (text: string, path: string): Promise<number[]> =>
  reportedLines("zablab/no-color-literals", path, text);

test.each([
  "if (a.zxid > b.zxid) return a;",
  "const newer = mine.epoch < theirs.peer_epoch;",
  "votes.sort((a, b) => b.vote.zxid.counter - a.vote.zxid.counter);",
  "const newest = servers.reduce((a, b) => (a.up!.last_logged.epoch >= b.up!.last_logged.epoch ? a : b));",
  "if (server.up.epochs.current > accepted) return;",
  "if (Number(mine.round) > Number(vote.election_epoch)) adopt();",
  "const best = Math.max(...servers.map((s) => s.up?.epochs.current ?? 0));",
  "const best = Math.max(vote.peer_epoch, other.peer_epoch);",
  "const next = { epoch, counter: zxid.counter + 1 };",
  "epoch += 1;",
  "round++;",
  "const need = Math.floor(servers.length / 2) + 1;",
  "const need = Math.floor(n / 2) + 1;",
  "const need = (n >> 1) + 1;",
  "const half = voters.size >> 1;",
  "const elected = tally.filter((v) => v.vote.leader === sid).length > servers.length / 2;",
  "if (acks.size * 2 > servers.length) commit();",
  "if (2 * acks.size > servers.length) commit();",
  "const met = tray.have >= tray.need;",
  "const met = acks.length >= quorum;",
  'const up = { role: "Leading", leader: 3 };',
  'server.role = "Following";',
  "server.up.leader = vote.leader;",
  "const zxid = BigInt(`0x${text}`);",
  "const mask = zxid & 0xffffffffn;",
])("rejects protocol logic: %s", async (text) => {
  expect(await logic(text)).toEqual([1]);
});

test.each([
  "const text = `e${zxid.epoch}·${zxid.counter}`;",
  "const look = FILLS[(epoch - 1) % FILLS.length];",
  "const turn = Math.max(0, epoch - 1);",
  'const pattern = epoch > 12 ? "cross" : epoch > 6 ? "hatch" : "plain";',
  "servers.sort((a, b) => a.sid - b.sid);",
  "const same = a.up?.leader === b.up?.leader;",
  'if (server.up?.role === "Leading") crown();',
  "const cells = tally.filter((one) => one.vote.leader === row.sid);",
  "const angle = (2 * Math.PI * i) / servers.length;",
  "const left = x - (servers.length - 1) / 2;",
  'const side = i < servers.length / 2 ? "right" : "left";',
  "const width = tray.slots.length * side + (tray.slots.length - 1) * GAP;",
  "const alpha = i < tray.have ? 1 : 0.2;",
  "const x = Math.round(a / 2) > Math.round(b);",
  "const middle = low + Math.floor((high - low) / 2);",
  "let counter = 0; counter += 1; if (counter > limit) stop();",
  'type State = { role: "Looking" | "Leading"; phase: Phase };',
  "const lanes: Map<string, Set<Zxid>> = new Map<string, Set<Zxid>>();",
  "for (const { zxid } of log) seen.add(zxid);",
  "const f = (epoch: number): Look => looks[epoch] ?? plain;",
  "/* a.zxid > b.zxid */ // have >= need",
  'say("zxid > vote, 2 * acks.size > servers.length");',
  "if (cursor.position >= record.length || mark.display_ms <= until) stop();",
  "const words = { role: t(key) };",
  "const text = BigInt(value).toString();",
  "const wide = Math.max(56, ...all.map((s) => { const { zxid, torn } = of(s); return zxid ? tag(s.zxid, torn).width : 0; }));",
])("accepts display code: %s", async (text) => {
  expect(await logic(text)).toEqual([]);
});

test("checks expressions in Svelte markup", async () => {
  const path = "www/src/lab/inspector/A.svelte";
  expect(await logic("<p>\n{#if tray.have >= tray.need}met{/if}\n</p>", path)).toEqual([2]);
  expect(await logic("<th>zxid</th><Tile {zxid} epoch={epoch} /> > x", path)).toEqual([]);
});

test("allows example states in the legend, and protocol logic in tests", async () => {
  expect(await logic('const up = { role: "Leading" };', "www/src/stage/pieces/a.ts")).toEqual([]);
  expect(await logic("a.zxid > b.zxid;", "www/tests/a.test.ts")).toEqual([]);
});

test("applies only the project's rules to files that predate the linters", async () => {
  const legacy = "www/src/engine/types.ts";
  expect(await logic("a.zxid > b.zxid;", legacy)).toEqual([1]);
  expect(await reportedLines("no-debugger", legacy, "debugger;")).toEqual([]);
  expect(await reportedLines("no-debugger", "www/src/a.ts", "debugger;")).toEqual([1]);
});

test("the list of unlinted files names only existing files", () => {
  expect(unlinted.filter((path) => !existsSync(root + path))).toEqual([]);
});

test("rejects colors outside tokens.css", async () => {
  const css = "p {\ncolor: #fff;\nfill: rgb(0 0 0);\nstroke: var(--line);\n}\n#app { }";
  expect(await colors(css, "www/src/ui/styles/base.css")).toEqual([2, 3]);
  expect(await colors(css, "www/src/ui/styles/tokens.css")).toEqual([]);
  const script = 'f("#1a2b3c");\nclass B { #add = 1; }\nf("#/lab", `url(#grad)`);';
  expect(await colors(script, "www/src/stage/ensemble/a.ts")).toEqual([1]);
  const component =
    '<a href="#/lab">a</a>\n<rect fill="#abc" />\n<style>\np { color: #abcdef; }\n</style>';
  expect(await colors(component, "www/src/lab/inspector/A.svelte")).toEqual([2, 4]);
});
