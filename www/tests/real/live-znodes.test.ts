// The live tree browser's model, against a fake of the gateway's reads and one-time watches.
import { base64 } from "@scure/base";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";

import { nameOf, parentOf } from "../../src/stage/znodes/paths-and-search";
import { ConsoleOutput } from "../../src/real/live/gateway/console-output.svelte";
import type { Outcome, Read, ReadResult, Stat } from "../../src/real/live/gateway/protocol";
import { LiveTree, type TreeSession } from "../../src/real/live/znodes/live-tree.svelte";
import {
  defaultFormat,
  encodeText,
  toBytes,
  toEdit,
  toHexPage,
} from "../../src/real/live/znodes/text-json-hex";

class FakeGateway implements TreeSession {
  connected = true;
  readonly tree = new LiveTree(this);
  readonly znodes = new Map([["/", { data: "", children: new Set<string>() }]]);
  readonly reads: string[] = [];
  watches = new Set<string>();

  post<T>(_: string, body: object): Promise<T> {
    const { reads, watch } = body as { reads: Read[]; watch: Read[] };
    const kept = new Set(watch.map(watchOf));
    this.watches = new Set([...this.watches].filter((key) => kept.has(key)));
    return Promise.resolve({ results: reads.map((read) => this.#read(read)) } as T);
  }

  create(...paths: string[]): void {
    for (const path of paths) {
      this.znodes.set(path, { data: "", children: new Set() });
      this.znodes.get(parentOf(path))?.children.add(nameOf(path));
      this.#fire("children", parentOf(path));
    }
  }

  set(path: string, data: string): void {
    Object.assign(this.znodes.get(path) ?? {}, { data });
    this.#fire("data", path);
  }

  delete(path: string): void {
    this.znodes.delete(path);
    this.znodes.get(parentOf(path))?.children.delete(nameOf(path));
    this.#fire("data", path);
    this.#fire("children", path);
    this.#fire("children", parentOf(path));
  }

  /** Shows the first rows, as the list does, and lets time pass. */
  async run(ms = 1000): Promise<string[]> {
    const shown = (): string[] => this.tree.rows.slice(0, 20).map(({ path }) => path);
    for (let elapsed = 0; elapsed < ms; elapsed += 250) {
      this.tree.show(shown());
      await vi.advanceTimersByTimeAsync(250);
    }
    return shown();
  }

  #fire(kind: "children" | "data", path: string): void {
    if (!this.watches.delete(`${kind} ${path}`)) return;
    this.tree.invalidate({ all: false, children: [], data: [], [kind]: [path] });
  }

  #read(read: Read): Outcome<ReadResult> {
    this.reads.push(`${read.kind} ${read.path}`);
    const znode = this.znodes.get(read.path);
    if (!znode) return { error: { name: "NONODE", message: "" } };
    if (read.kind !== "acl") this.watches.add(watchOf(read));
    const stat = { numChildren: znode.children.size, dataLength: znode.data.length } as Stat;
    const children = read.kind === "children" && { children: [...znode.children] };
    return { result: { stat, data: znode.data, ...children } };
  }
}

const watchOf = ({ kind, path }: Read): string => `${kind === "stat" ? "children" : kind} ${path}`;
const valueOf = ({ details }: LiveTree) => new TextDecoder().decode(details.value?.result?.bytes);

let gateway: FakeGateway;
beforeEach(() => {
  vi.useFakeTimers();
  gateway = new FakeGateway();
  gateway.create("/app", "/app/a", "/app/a/deep", "/other");
});
afterEach(() => vi.useRealTimers());

test("only shown znodes are read and watched", async () => {
  expect(await gateway.run()).toEqual(["/", "/app", "/other"]);
  expect(gateway.reads).toEqual(["children /", "stat /app", "stat /other"]);
  gateway.tree.setExpanded("/app", true);
  expect(await gateway.run()).toEqual(["/", "/app", "/app/a", "/other"]);
  expect(gateway.watches).toContain("children /app/a");

  gateway.tree.setExpanded("/app", false);
  await gateway.run();
  expect([...gateway.watches]).toEqual(["children /", "children /app", "children /other"]);
  gateway.create("/other/first");
  await gateway.run();
  expect(gateway.tree.rows.at(-1)).toMatchObject({ path: "/other", expanded: false });

  gateway.tree.show(null);
  await vi.advanceTimersByTimeAsync(1000);
  expect(gateway.watches.size).toBe(0);
  expect(vi.getTimerCount()).toBe(0);
});

test("frequent writes cause few reads, and the last write is shown", async () => {
  gateway.create(...Array.from({ length: 50_000 }, (_, index) => `/app/n${index}`));
  gateway.tree.select("/app/a");
  await gateway.run(500);
  gateway.reads.length = 0;
  for (let write = 1; write <= 400; write += 1) {
    gateway.create(`/app/new${write}`);
    gateway.set("/app/a", String(write));
    await vi.advanceTimersByTimeAsync(10);
  }
  await vi.advanceTimersByTimeAsync(2500);
  const count = (read: string): number => gateway.reads.filter((other) => other === read).length;
  expect(count("children /app")).toBeLessThanOrEqual(3);
  expect(count("data /app/a")).toBeLessThanOrEqual(17);
  expect(valueOf(gateway.tree)).toBe("400");
  expect(gateway.tree.rows).toHaveLength(50_404);
  expect(gateway.watches.size).toBeLessThan(25);
});

test("the selected znode is found again after it was deleted and created", async () => {
  gateway.tree.select("/other");
  await gateway.run();
  gateway.delete("/other");
  expect(await gateway.run()).toEqual(["/", "/app"]);
  expect(gateway.tree.details.value?.error?.name).toBe("NONODE");
  gateway.create("/other");
  gateway.set("/other", "again");
  await gateway.run();
  expect(valueOf(gateway.tree)).toBe("again");
});

test("reads wait for a connection, and are repeated after a failure", async () => {
  gateway.connected = false;
  expect(await gateway.run()).toEqual(["/"]);
  gateway.connected = true;
  vi.spyOn(gateway, "post")
    .mockRejectedValueOnce(new Error("unreachable"))
    .mockResolvedValueOnce({ results: [] });
  expect(await gateway.run(2000)).toEqual(["/", "/app", "/other"]);
});

test("text and hex editing preserve every byte, or are refused", async () => {
  const lines = fc.array(fc.constantFrom("a", "\r", "\n", "\r\n", "\ufeff", "\0", "中"));
  const values = fc.oneof(
    fc.uint8Array(),
    lines.map((parts) => encodeText(parts.join(""))),
  );
  await fc.assert(
    fc.property(values, (bytes) => {
      expect(base64.decode(base64.encode(bytes))).toEqual(bytes);
      expect(toEdit(bytes, defaultFormat(bytes))).not.toBeNull();
      for (const edit of [toEdit(bytes, "text"), toEdit(bytes, "hex")]) {
        // A text area turns carriage returns into line feeds.
        if (edit)
          expect(toBytes({ ...edit, text: edit.text.replace(/\r\n?/g, "\n") })).toEqual(bytes);
      }
    }),
  );
  expect(["0a f", "0g"].map((text) => toBytes({ format: "hex", text, crlf: false }))).toEqual([
    null,
    null,
  ]);
});

test("editing one page of hex keeps the other bytes", () => {
  const page = toHexPage(Uint8Array.of(1, 2, 3, 4, 5), 1, 2);
  expect(page.text).toBe("02 03");
  expect(toBytes({ ...page, text: "ff" })).toEqual(Uint8Array.of(1, 255, 4, 5));
});

test("formatting JSON changes only whitespace", () => {
  const json = String.raw`{"id":12345678901234567890,"id":[1.0,{ }],"s":"a, \"{b}\""}`;
  expect(toEdit(encodeText(json), "json")?.text).toBe(String.raw`{
  "id": 12345678901234567890,
  "id": [
    1.0,
    {}
  ],
  "s": "a, \"{b}\""
}`);
  expect(toEdit(encodeText("pool=16"), "json")).toBeNull();
});

test("console output is bounded, and never hides a gap", () => {
  const output = new ConsoleOutput();
  const append = (from: number, count: number): number[] => {
    const entries = Array.from({ length: count }, () => ({ kind: "event" as const, text: "e" }));
    output.append({ from, entries, prompt: "", busy: false, queued: 0 });
    return [output.discarded, output.entries.length, output.next];
  };
  expect(append(0, 600)).toEqual([0, 600, 600]);
  expect(append(600, 600)).toEqual([200, 1000, 1200]);
  expect(append(2000, 5)).toEqual([2000, 5, 2005]);
});
