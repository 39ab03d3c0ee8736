// The time from a keystroke to the search's results, on a host and in the single file.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { DIST } from "../harness";
import { newTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

/** Indexing starts when the search opens, so the measurement starts on another page. */
const ROUTE = "#/learn/glossary";
const QUESTIONS = [
  "What happens to a client's write if the leader of a three-node cluster crashes before the commit?",
  "三台机器挂掉一台，集群还能工作吗？挂掉两台呢？",
  "maxClientCnxns",
];

export async function search(): Promise<Row[]> {
  const file = pathToFileURL(join(DIST, "zablab.html")).href;
  return [
    ...(await measure("hosted", (tab) => tab.go(ROUTE))),
    ...(await measure("single file", (tab) => tab.page.goto(file + ROUTE))),
  ];
}

async function measure(where: string, open: (tab: Tab) => Promise<unknown>): Promise<Row[]> {
  const tab = await newTab();
  try {
    await open(tab);
    const field = tab.page.getByRole("main").getByRole("searchbox");
    await tab.page.getByRole("heading", { level: 1 }).waitFor();
    const loading = await tab.cost(async () => {
      await tab.page.evaluate(() => (window.location.hash = "#/learn/search?q=leader"));
      await tab.page.getByRole("list", { name: "Search results" }).waitFor();
    });

    const latencies = await field.evaluateHandle((input) => {
      const times: number[] = [];
      input.addEventListener("input", ({ timeStamp }) => {
        requestAnimationFrame(() => setTimeout(() => times.push(performance.now() - timeStamp)));
      });
      return times;
    });
    for (const question of QUESTIONS) {
      await field.clear();
      for (const character of question) {
        await tab.page.keyboard.type(character);
        await tab.painted();
      }
    }

    const elapsed = await latencies.jsonValue();
    const name = `search, ${where}`;
    return [
      { measure: `${name}: indexing, CPU`, figure: loading, unit: "ms" },
      {
        measure: `${name}: key to results, p95`,
        figure: quantile(elapsed, 0.95),
        unit: "ms",
        most: 100,
      },
    ];
  } finally {
    await tab.close();
  }
}
