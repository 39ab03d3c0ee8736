// The time and memory with which the page reads a large server log.
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { newTab } from "./tab";
import type { Row } from "./table";

const EXAMPLE = new URL("../../../www/src/real/logs/example.log", import.meta.url);
const SIZE_MB = 100;

/** Repeats the example on successive days. */
async function largeLog(): Promise<string> {
  const example = await readFile(EXAMPLE, "utf8");
  return Array.from({ length: Math.ceil((SIZE_MB * 1e6) / example.length) }, (_, day) => {
    const date = new Date(Date.UTC(2010, 0, 1 + day)).toISOString().slice(0, 10);
    return example.replaceAll(/\d{4}-\d\d-\d\d/g, date);
  }).join("");
}

export async function logReader(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "zablab-log-"));
  const tab = await newTab();
  try {
    const file = join(folder, "zookeeper.log");
    await writeFile(file, await largeLog());
    await tab.go("#/real/logs");
    await tab.page.getByLabel("Paste log lines").waitFor();
    const start = performance.now();
    await tab.page.locator("[type=file]").setInputFiles(file);
    await tab.page.locator(".reader-quote").first().waitFor();
    const seconds = (performance.now() - start) / 1000;
    return [
      { measure: `reading a log of ${SIZE_MB} MB`, figure: seconds, unit: "s" },
      { measure: "memory after reading it", figure: (await tab.resident()) / 1e6, unit: "MB" },
    ];
  } finally {
    await tab.close();
    await rm(folder, { recursive: true });
  }
}
