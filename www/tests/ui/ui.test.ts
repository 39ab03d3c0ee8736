import { expect, test } from "vitest";

import { embedCode } from "../../src/ui/share-link-and-embed-code";
import { placePopover } from "../../src/ui/popover-placement";
import { routeOf } from "../../src/ui/route";

test("routes", () => {
  expect(routeOf("")).toEqual({ name: "lab", link: null });
  expect(routeOf("#/lab?lang=en")).toEqual({ name: "lab", link: null });
  expect(routeOf("#/lab/z1.AAAA")).toEqual({ name: "lab", link: "#/lab/z1.AAAA" });
  expect(routeOf("#/learn/teach")).toEqual({ name: "learn", path: "teach" });
  expect(routeOf("#/pieces")).toEqual({ name: "pieces" });
});

test.each([
  ["#/scenarios", "scenarios"],
  ["#/scenario/", "scenarios"],
  ["#/course", "map"],
  ["#/manual/guide/course", "manual/guide/course"],
  ["#/nonsense", "nonsense"],
])("%s does not open free play", (hash, path) => {
  expect(routeOf(hash)).toEqual({ name: "learn", path });
});

test("a popover opens on the side with room, and stays inside the window", () => {
  const window = { width: 400, height: 600 };
  const place = (x: number, y: number, height: number) =>
    placePopover({ x, y, width: 40, height: 30 }, { width: 200, height }, window, "start");
  expect(place(20, 20, 100)).toMatchObject({ left: 20, top: 56 });
  expect(place(350, 550, 100)).toMatchObject({ left: 192, top: 444 });
  expect(place(0, 550, 900)).toEqual({ left: 8, top: 8, maxHeight: 536 });
});

test("the embed code names the language, and the view unless it is the default", () => {
  const url = "https://example.org/zab/#/lab/z1.AAAA";
  expect(embedCode(url, "Lab", "en", "servers")).toContain('/zab/?embed&amp;lang=en#/lab/z1.AAAA"');
  expect(embedCode(url, "Lab", "zh-CN", "data")).toContain("lang=zh-CN&amp;view=data#");
});
