// The names in a caption come from its typed arguments, and the user's text never becomes one.
import { render } from "svelte/server";
import { beforeEach, describe, expect, test } from "vitest";

import { type Cue, cuesOf, cueText } from "../../src/course/lesson/caption-cues";
import type { Pace } from "../../src/course/lesson/layout";
import RichText from "../../src/course/lesson/RichText.svelte";
import type { ActionTarget, ClientFrame, Narration, SentenceKey } from "../../src/engine/types";
import { captionFor, foldedSentences, joinSentences, type Scene } from "../../src/i18n/caption";
import { LANGUAGES } from "../../src/i18n/language";
import { isEmphasized, isName, type Part, textOf } from "../../src/i18n/parts";
import { setLanguage, t } from "../../src/i18n/t.svelte";
import { actionParts } from "../../src/lab/timeline/action-label";
import { frame, item, server } from "../support/frames";
import { recordOf } from "../support/step-pictures";
import { said } from "../support/wording";

beforeEach(() => setLanguage("en"));

const SCENE: Scene = { servers: [], clients: [], flights: [] };
const DETAILS = { category: "fault", is_movable: true } as const;
const ZXID = { epoch: 1, counter: 2 };
/** Texts that a search of the finished sentence would take for names or for markup. */
const LOOKALIKES = ["2:3", "10.0.0.2:2888", "S1", "LEADING", "**x**", "[a](page:b)", "。 x"];

const partsOf = (key: SentenceKey, args: Narration["args"], scene = SCENE): readonly Part[] =>
  captionFor(scene, [item(key, "s2", { args })]).parts;

const emphasized = (parts: readonly Part[]): string[] =>
  parts.filter(isName).flatMap((name) => (isEmphasized(name) ? name.text : []));

describe.each(LANGUAGES)("in %s", (language) => {
  test("hosts, zxids, epochs and paths are typed", async () => {
    await setLanguage(language);
    const op = { op: { code: 1, path: "/a" } };
    const names = [
      ...partsOf("learned", { zxid: { zxid: ZXID }, op }),
      ...partsOf("phase.epoch", { epoch: { number: 3 } }),
      ...partsOf("lock.lost", { path: { text: "/b" } }),
    ].filter(isName);
    expect(names).toEqual(
      expect.arrayContaining([
        { is: "host", host: "s2", text: "S2" },
        { is: "zxid", zxid: ZXID, text: "1:2" },
        { is: "epoch", epoch: 3, text: "3" },
        { is: "path", path: "/a", text: "/a" },
        { is: "path", path: "/b", text: "/b" },
      ]),
    );
  });

  test("each host of a list is typed", async () => {
    await setLanguage(language);
    const items = ["s1", "s2", "s3", "s4"].map((host) => item("elected.self", host));
    expect(emphasized(foldedSentences(SCENE, items)[0]?.parts ?? [])).toEqual([
      "S1",
      "S2",
      "S3",
      "S4",
    ]);
  });

  test.each(LOOKALIKES)("a value, path or site %s stays plain text", async (text) => {
    await setLanguage(language);
    const value = partsOf("client.value", { value: { text }, path: { text: `/${text}` } });
    const site = partsOf("site.lost", { site: { text }, servers: { hosts: ["s2"] } });
    expect([emphasized(value), emphasized(site)]).toEqual([["S2"], ["S2"]]);

    const html = render(RichText, { props: { text: value } }).body;
    expect(html.match(/<(b|strong|a|code)\b/g)).toEqual(["<b"]);
    expect(html).toContain(`/${text}`);
    expect(joinSentences([text, "next"])).toBe(`${text} next`);
  });
});

test.each([
  ["c1", ["C1"]],
  ["s1", []],
  ["leading", []],
])("of a client named %s, a caption emphasizes %j", (name, expected) => {
  const scene = { ...SCENE, clients: [{ host: "c0", name } as ClientFrame] };
  const { parts, hosts } = captionFor(scene, [item("client.closed", "c0")]);
  expect([emphasized(parts), hosts]).toEqual([expected, ["c0"]]);
});

test("an action's label emphasizes its hosts, but not a name or path that looks like one", () => {
  const label = (keyword: string, target: ActionTarget): Part[] =>
    actionParts({ ...DETAILS, keyword, target }, null, { servers: [server(2)] });
  const s2 = { is: "server", sid: 2 } as const;
  const site = { is: "site", name: "S1" } as const;
  expect(emphasized(label("crash", { is: "hosts", hosts: [s2, site] }))).toEqual(["S2"]);

  const host = { is: "client", name: "sam" } as const;
  const call = label("create", { is: "caller", host, command: null, operand: "/2:3" });
  expect([textOf(call), emphasized(call)]).toEqual(["SAM create /2:3", []]);
});

describe("a lesson's captions", () => {
  const PACE: Pace = { speed: "outline", parts: new Set(["logs"]), view: "data" };

  function captionsOf(key: SentenceKey, allArgs: Narration["args"][]): string[] {
    const cue = { is: "Decisive", topic: "Any" } as const;
    const steps = allArgs.map((args, index) =>
      frame(index + 1, index + 1, { narration: [item(key, "s1", { args, cue })] }),
    );
    const record = recordOf([frame(0, 0, { servers: [server(1)] }), ...steps]);
    const captionOf = (one: Cue): string => cueText(record, one, PACE);
    return cuesOf(record, [0, steps.length], PACE, false).map(captionOf);
  }

  test("call a standalone server ZooKeeper, but not a value", () => {
    expect(captionsOf("client.value.noPath", [{ value: { text: "S1" } }])).toEqual([
      t("step.client.value.noPath", { host: "ZooKeeper", value: "S1" }),
    ]);
  });

  test("fold events that differ in their zxids, but not in their values", () => {
    const counters = [1, 2, 3];
    const zxids = counters.map((counter) => ({ zxid: { zxid: { epoch: 1, counter } } }));
    const values = counters.map((counter) => ({ value: { text: `1:${counter}` } }));
    expect(captionsOf("logged", zxids)).toEqual([
      said("lesson.repeated", { text: /.*1:3.*/, count: 2 }),
    ]);
    expect(captionsOf("client.value.noPath", values)).toHaveLength(3);
  });
});
