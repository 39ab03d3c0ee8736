// Packing the page into one file, saving it with a route, and which links other people can open.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import {
  ROUTE_LENGTH_MAX,
  unwrapSavedPage,
  withoutTeachersPart,
  withRoute,
} from "../../src/engine/model/storage/saved-page";
import { isHosted } from "../../src/ui/share-link-and-embed-code";
import { link } from "../../tools/single-file/link";
import shell from "../../tools/single-file/shell.html?raw";

const linked = (texts: Record<string, string>): Record<string, string> =>
  Object.fromEntries(
    link(new Map(Object.entries(texts)), new Set([...Object.keys(texts), "m-1.wasm", "f-1.woff2"])),
  );

describe("linking", () => {
  test("rewrites references to built files, and nothing else", () => {
    expect(
      linked({
        "a-1.js": 'import(`./b-1.js`);new URL(`m-1.wasm`,base);f("./zoo.cfg","see b-1.js")',
        "b-1.js": 'import{a}from"./a-1.js"',
        "s-1.css": "src:url(./f-1.woff2)",
      }),
    ).toEqual({
      "a-1.js":
        'import(zablabFile.urlOf("b-1.js"));new URL(`zablab-asset:m-1.wasm`,base);f("./zoo.cfg","see b-1.js")',
      "b-1.js": 'import{a}from"zablab-asset:a-1.js"',
      "s-1.css": "src:url(zablab-asset:f-1.woff2)",
    });
  });

  test("fails for what the loader could not run", () => {
    const cycle = { "a-1.js": 'import"./b-1.js"', "b-1.js": 'import"./a-1.js"' };
    expect(() => linked(cycle)).toThrow("a-1.js -> b-1.js -> a-1.js");
    const page = { "a-1.js": "new Worker(new URL(`w-1.js`,base))", "b-1.js": "" };
    for (const worker of ['import"./b-1.js"', 'import("./b-1.js")'])
      expect(() => linked({ ...page, "w-1.js": worker })).toThrow("the worker w-1.js");
    expect(() => linked({ ...page, "w-1.js": "await f(import.meta.url)" })).not.toThrow();
  });
});

describe("a saved page", () => {
  const routeOf = async (page: string): Promise<string> =>
    (await unwrapSavedPage(new File([page], "a.html"))).text();

  test("keeps any route, and gains no markup", async () => {
    const pieces = ["</script>", "</title>", "<!--", '"', "&#60;", "$&", "$`", "作业", "%ARCHIVE%"];
    const text = fc.string({ unit: fc.constantFrom(...pieces) });
    const markup = (page: string): string => page.replace(/[^<>"]/g, "");
    await fc.assert(
      fc.property(text, text, async (path, title) => {
        const page = withRoute(shell, `#/${path}`, title);
        expect(markup(page)).toBe(markup(shell));
        expect(await routeOf(page)).toBe(`#/${path}`);
        expect(withRoute(page, "", "")).toBe(shell);
      }),
    );
  });

  test("is read with the longest route, a byte-order mark and CRLF", async () => {
    const route = "#/lab/z1.".padEnd(ROUTE_LENGTH_MAX, "A");
    const page = `\ufeff${withRoute(shell, route, "").replaceAll("\n", "\r\n")}`;
    expect(await routeOf(page)).toBe(route);
  });

  test("for students loses the teachers' part of the archive, and only once", () => {
    const page = withoutTeachersPart(shell.replace("%ARCHIVE%", "TEACHERS.MAIN"));
    expect(page).toBe(shell.replace("%ARCHIVE%", "MAIN"));
    expect(withoutTeachersPart(page)).toBe(page);
  });

  test("is not confused with a host's login page, or made from a partial download", async () => {
    const login = "<!doctype html><title>Log in</title></html>";
    expect(await routeOf(login)).toBe(login);
    for (const page of [login, shell.slice(0, -50)])
      expect(() => withRoute(page, "#/lab", "")).toThrow("invalid zablab.html");
  });
});

test("only a web server on another address counts as hosted", () => {
  const loopback = ["localhost", "LOCALHOST.", "lab.localhost", "127.0.0.1", "127.9", "0.0.0.0"];
  const local = [
    ...[...loopback, "[::1]", "[::]", "[::ffff:127.0.0.1]"].map((host) => `http://${host}:8080/`),
    "file:///C:/zablab.html",
    "file://share/zablab.html",
    "content://downloads/7",
    "blob:https://example.org/7",
    "https://example.org/files/zablab.html?token=7",
  ];
  expect(local.filter((address) => isHosted(address, true))).toEqual([]);
  const hosted = [
    "https://example.org/zablab.html?lang=en#/lab/z1.A?view=logs",
    "http://192.0.2.1:8080/",
    "https://localhost.example.org/",
  ];
  expect(hosted.filter((address) => isHosted(address, true))).toEqual(hosted);
  expect(isHosted("https://example.org/?from=chat", false)).toBe(true);
});
