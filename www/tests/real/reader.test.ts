// The log reader's results have a complete sentence in both languages.
import { readdirSync, readFileSync } from "node:fs";

import { expect, onTestFinished, test, vi } from "vitest";

import { isLesson } from "../../src/course/lesson/catalogue";
import init, { LogReader, type LogReport } from "../../src/engine/wasm/zablab_explain_wasm.js";
import { loadFindings, setLanguage } from "../../src/i18n/t.svelte";
import { chartOf } from "../../src/real/logs/chart";
import { foldsOf } from "../../src/real/logs/folds";
import { isLog, isLogNotCommands } from "../../src/real/logs/intake";
import { formatDays, formatDuration, formatPeriod, parseTime } from "../../src/real/logs/time";
import type { Finding, Moment, Row, Summary } from "../../src/real/logs/types";
import { partOf, sentence } from "../../src/real/logs/wording";

const CRATE = new URL("../../../explain/", import.meta.url);
const read = (path: string): Buffer => readFileSync(new URL(path, CRATE));
const list = (path: string): string[] =>
  readdirSync(new URL(path, CRATE)).map((name) => `${path}/${name}`);

await init({ module_or_path: read("../www/src/engine/wasm/zablab_explain_wasm_bg.wasm") });

function explain(files: Buffer[]): LogReport {
  const reader = new LogReader(0);
  for (let rest of files) {
    reader.add({
      read(buffer: Uint8Array): number {
        const count = rest.copy(buffer);
        rest = rest.subarray(count);
        return count;
      },
    });
  }
  return reader.finish();
}

const NOTICE = /^([a-z]\S*)(.*?)\| (.+)/gm;
/** A notice with the flag `own` applies only to a line in the format of Zablab's server. */
const OWN_HEADER = "2031-01-02T03:04:05.000000Z  INFO ";

/** Each row of the table of notices, with a log that has only its line. */
const notices = [...String(read("src/read/notices.txt")).matchAll(NOTICE)].map(
  ([, topic = "", flags = "", pattern = ""]) => {
    const text = pattern
      .replace(/^at /, "at org.apache.zookeeper.server.")
      .replace("{word}", "leader")
      .replace("{role}", "LOOKING")
      .replace("{servers}", "server 7")
      .replace(/\{\w+\}(?! )|\*/g, "7 ")
      .replace(/\{\w+\}/g, "7")
      .replace(/\$$/, "");
    const line = flags.split(" ").includes("own") ? OWN_HEADER + text : text;
    return { topic, line, report: explain([Buffer.from("ZooKeeper"), Buffer.from(line)]) };
  },
);

test("no notice is hidden by another", () => {
  expect(notices.length).toBeGreaterThan(200);
  for (const { topic, line, report } of notices) {
    const { findings } = JSON.parse(report.summary()) as Summary;
    // An ignored vote also shows that the member lists differ.
    const derived = topic === "reconfig.outsider" ? ["member-lists.vote"] : [];
    expect
      .soft(
        findings.map((it) => it.topic),
        line,
      )
      .toEqual([...derived, topic]);
  }
});

const reports = [
  ...list("tests/runs").map((run) =>
    list(run)
      .filter((path) => path.endsWith(".gz"))
      .map(read),
  ),
  ...String(read("tests/explain/excerpts.txt"))
    .split(/^===.*/m)
    .slice(1)
    .map((text) => [Buffer.from(text)]),
].map(explain);

const allReports = [...reports, ...notices.map((it) => it.report)];
const summaryOf = (report: LogReport): Summary => JSON.parse(report.summary()) as Summary;

const LANGUAGES = ["zh-CN", "en"] as const;
const COMPLETE = /^[^{}]+$/;

async function speak(language: (typeof LANGUAGES)[number]): Promise<void> {
  await setLanguage(language);
  await loadFindings();
}

test.each(LANGUAGES)("findings and lines have sentences in %s", async (language) => {
  await speak(language);
  for (const report of allReports) {
    const { headline, findings, explained } = summaryOf(report);
    const rows = JSON.parse(report.explained(Uint32Array.from(Array(explained).keys()))) as Row[];
    const messages = [...headline, ...rows.flatMap(({ caption }) => caption ?? [])];
    expect.soft(messages.filter((message) => !COMPLETE.test(sentence(message)))).toEqual([]);

    for (const finding of findings) {
      expect.soft(isLesson(finding.lesson), finding.lesson).toBe(true);
      for (const part of ["title", "text"] as const)
        expect.soft(partOf(finding, part), `${finding.topic} ${part}`).toMatch(COMPLETE);
      const next = finding.severity === "problem" ? COMPLETE : /^[^{}]*$/;
      expect.soft(sentence(finding.next), finding.next.key).toMatch(next);
    }
  }
});

test.each(LANGUAGES)("incidents have sentences in %s", async (language) => {
  await speak(language);
  const incidents = allReports.flatMap((report) => summaryOf(report).incidents);
  expect(incidents.length).toBeGreaterThan(20);
  for (const { kind, title, effect, advice, lesson } of incidents) {
    expect.soft(isLesson(lesson), lesson).toBe(true);
    expect.soft(effect, kind).not.toEqual([]);
    for (const message of [title, ...effect, ...advice])
      expect.soft(sentence(message), message.key).toMatch(COMPLETE);
  }
});

test("every finding is in an incident or in a folded line", () => {
  for (const summary of allReports.map(summaryOf)) {
    const indexes = summary.incidents.flatMap(({ cause, findings }) => [cause ?? -1, ...findings]);
    const shown = new Set([
      ...indexes.map((index) => summary.findings[index]),
      ...foldsOf(summary).flatMap((fold) => fold.findings),
    ]);
    const isQuoted = ({ incident, topic }: Finding): boolean => {
      const owner = summary.incidents[incident ?? -1];
      const messages = owner ? [owner.title, ...owner.effect] : [];
      return messages.some(({ key }) => key === `finding.${topic}.title`);
    };
    const lost = summary.findings.filter((finding) => !shown.has(finding) && !isQuoted(finding));
    expect.soft(lost.map(({ topic }) => topic)).toEqual([]);
  }
});

test("a warning that is not understood is counted, and has a folded line", () => {
  const log = `2031-03-14 02:10:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING
2031-03-14 02:10:01,000 [myid:1] - WARN  [main:QuorumPeer@1] - The flux is low
2031-03-14 02:10:02,000 [myid:1] - WARN  [main:QuorumPeer@1] - The flux is low`;
  const summary = summaryOf(explain([Buffer.from(log)]));
  expect(summary.unrecognized).toEqual({ lines: 2, kinds: 1 });
  expect(foldsOf(summary).map(({ name }) => name)).toContain("unknown");
});

test("every incident has a line, a time that the page can read, and a box in its chart", () => {
  for (const report of reports) {
    for (const [index, incident] of summaryOf(report).incidents.entries()) {
      const moment = JSON.parse(report.moment(incident.position, index)) as Moment;
      expect(moment.row.position).toBe(incident.position);
      expect(parseTime(incident.start) === null).toBe(incident.start === null);

      const { left, right } = chartOf(moment, incident);
      const edges = [0, left, right, 100];
      expect(edges.every(Number.isFinite)).toBe(true);
      expect([...edges].sort((a, b) => a - b)).toEqual(edges);
    }
  }
});

test("times keep the log's clock, and show only the parts that the log has", async () => {
  // In this zone, the clocks skip from 02:00 to 03:00 on 9 March 2031.
  vi.stubEnv("TZ", "America/New_York");
  onTestFinished(() => void vi.unstubAllEnvs());
  const formatted = (): string[] => [
    formatPeriod("2031-03-09T02:10:00.000", "2031-03-09T23:51:07.000"),
    formatPeriod("--02-29T23:59:59.999", "--03-01T00:00:02.000"),
    formatPeriod("02:10:00.000", null),
    formatPeriod(null, null),
    formatDays("2030-12-31T23:00:00.000", "2031-01-01T01:00:00.000"),
  ];

  await speak("en");
  expect(formatted()).toEqual([
    "9 Mar 2031 02:10:00 to 23:51:07",
    "29 Feb 23:59:59 to 1 Mar 00:00:02",
    "02:10:00",
    "",
    "31 Dec 2030 to 1 Jan 2031",
  ]);
  await speak("zh-CN");
  expect(formatted()).toEqual([
    "2031年3月9日 02:10:00至23:51:07",
    "2月29日 23:59:59至3月1日 00:00:02",
    "02:10:00",
    "",
    "2030年12月31日至2031年1月1日",
  ]);
});

test("durations are rounded down", async () => {
  await speak("en");
  const durations = [850, 1_000, 1_990, 119_999, 2_519_000, 71_900_000, 300_000_000];
  expect(durations.map(formatDuration)).toEqual([
    "850 ms",
    "1 second",
    "1.9 seconds",
    "119 seconds",
    "41 minutes",
    "19 hours",
    "3 days",
  ]);
});

test("logs are distinguished from scripts and configurations", async () => {
  for (const text of [
    "[2020-01-01 10:00:00,000] INFO LOOKING",
    "Zxid: 0x0\nMode: leader",
    "WARNING:kazoo.client:Session has expired",
    "2020-01-01 10:00:00,000:7(0x7f00):ZOO_ERROR@handle_socket_error_msg@1: Socket",
    "org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode",
  ])
    expect(await isLog(new File([text], "a.txt")), text).toBe(true);
  expect(await isLog(new File(["PK"], "logs.zip"))).toBe(true);
  for (const text of [
    "start all",
    "# INFO about this file\ntickTime=2000",
    "ZOO_LOG4J_PROP=INFO,CONSOLE",
    "from kazoo.client import KazooClient",
  ])
    expect(await isLog(text), text).toBe(false);
});

test("commands that quote a log stay commands", () => {
  const line = "2020-01-01 10:00:00,000 INFO LOOKING";
  for (const text of [line, `zoo1  | ${line}`, `my log:\n${line}`, "Zxid: 0x0\nMode: leader"])
    expect(isLogNotCommands(text), text).toBe(true);
  for (const text of [
    "ERROR 42",
    `create /a "${line}"`,
    `start all\n  # ${line}\nc1: set /a "${line}"\nP1: propose "${line}"`,
    `${line}\n[zk: localhost:2181(CONNECTED) 0] ls /`,
  ])
    expect(isLogNotCommands(text), text).toBe(false);
});
