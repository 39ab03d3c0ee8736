// The page that explains logs.
import { fileURLToPath } from "node:url";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { expectAccessible, picture, sideways, SIZES } from "./harness";
import { anyOf, en, inAnyLanguage, inOrder, zh } from "./wording";

const S2_SILENT = en.like("finding.leader-timed-out.title", { leader: "S2" });

const WIN_REASONS = ["epoch", "zxid", "id", "unopposed"] as const;

const wonBy = (server: string | RegExp): RegExp =>
  anyOf(...WIN_REASONS.map((why) => inAnyLanguage(`finding.election.${why}.title`, { server })));

const route = "#/real/logs";
const logsOf = (run: string): string[] =>
  [1, 2, 3].map((id) =>
    fileURLToPath(new URL(`../../explain/tests/runs/${run}/zk${id}.log.gz`, import.meta.url)),
  );

/** Drops the text as a file with this name, or else pastes it. */
const send = (page: Page, text: string, name = ""): Promise<void> =>
  page.evaluate(
    ({ text, name }) => {
      const data = new DataTransfer();
      if (name) data.items.add(new File([text], name));
      else data.setData("text/plain", text);
      const init = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
      document.body.dispatchEvent(
        name ? new DragEvent("drop", init) : new ClipboardEvent("paste", init),
      );
    },
    { text, name },
  );

const READERS = [
  { language: "en", theme: "light", size: SIZES.desktop },
  { language: "zh-CN", theme: "dark", size: SIZES.phone },
] as const;

for (const reader of thinned(READERS, 2)) {
  test(`the example is explained and replayed by keyboard (${reader.language})`, async ({
    lab,
  }) => {
    const { page } = await lab.open({ ...reader, route, calm: true });
    await page.getByRole("button", { name: inAnyLanguage("reader.example") }).press("Enter");
    const headline = inOrder(
      inAnyLanguage("finding.incident.takeover", { other: "S3", leader: "S2" }),
      /29 December 2026|2026年12月29日/,
      "856",
    );
    await page.getByRole("heading", { name: headline }).waitFor();
    await page.locator(".reader-ends", { hasText: /08:03:12\.766\s*08:03:13\.622/ }).waitFor();
    await picture(page, `explain-${reader.language}`);
    await expectAccessible(page);

    // The lines take the focus, and give it back.
    await page.locator(".reader-quote button").press("Enter");
    await page.locator(".reader-lines [aria-current] :focus").waitFor();
    await page.getByRole("button", { name: inAnyLanguage("reader.lines.close") }).press("Enter");
    await page.locator(".reader-quote :focus").waitFor();

    await page.locator(".reader-subject summary").press("Enter");
    const election = page.locator(".reader-subject li", { hasText: wonBy("S2") });
    await election.getByRole("button").press("Enter");
    await page
      .locator(".reader-servers-at-line")
      .getByText(inAnyLanguage("reader.recomputed"))
      .waitFor();
    await page.locator(".reader-lines [aria-current] :focus").waitFor();
    await page.keyboard.press("End");
    await page.locator(".reader-lines li:last-child[aria-current] :focus").waitFor();
    await picture(page, `explain-lines-${reader.language}`);
    await expectAccessible(page);
    expect(await sideways(page, ".reader-chart, .reader-lines button code")).toEqual([]);

    await page
      .getByRole("button", {
        name: (reader.language === "en" ? en : zh)("reader.replay.short"),
        exact: true,
      })
      .press("Enter");
    await page.locator('[data-host="s3"]').waitFor();
    await picture(page, `explain-replay-${reader.language}`);
    expect(page.url()).toContain("#/lab/z1.");
    await page.goBack();
    await page.locator(".reader-lines li:last-child[aria-current]").waitFor();
  });
}

test("the arrow keys select an incident, and a folded finding explains itself", async ({ lab }) => {
  const { page } = await lab.open({ route });
  await page.locator("[type=file]").setInputFiles(logsOf("3.9-pause-leader"));
  const subject = page.getByRole("region", { name: en("reader.subject") });
  await subject.getByText(inOrder(en("reader.cause"), S2_SILENT)).waitFor();

  await page.locator(".reader-choices [aria-current] button").press("ArrowDown");
  await subject
    .getByText(
      inOrder(en("reader.cause"), en.like("finding.leader-stopped.title", { server: "S3" })),
    )
    .waitFor();
  await page.locator(".reader-choices li:nth-child(2)[aria-current] :focus").waitFor();
  expect(await page.locator("h1").innerText()).toContain(
    en("finding.incident.takeover", { other: "S2", leader: "S3" }),
  );

  await page.getByText(en.like("reader.fold.routine")).press("Enter");
  // The list is rendered after the `toggle` event, which is asynchronous.
  await page.locator("details[open] .reader-choices").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await subject.getByText(inOrder(en("reader.effect"), wonBy(/S\d/))).waitFor();
  expect(await page.locator(".reader-box").count()).toBe(0);
});

test("a client's log has a lane for its session", async ({ lab }) => {
  const { page } = await lab.open({ route });
  await page.getByLabel(en("reader.paste")).waitFor();
  await send(
    page,
    `10:15:00.000 INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000aa00bb00007, negotiated timeout = 4000
10:15:09.000 WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session 0x1000aa00bb00007 has expired`,
  );
  await page
    .getByRole("heading", { name: inOrder(en("finding.client-expired.title"), "10:15") })
    .waitFor();
  const lane = page.getByRole("group", { name: en("reader.session", { id: "0x1000aa00bb00007" }) });
  await lane.getByRole("button", { name: en("reader.session.Expired") }).waitFor();
  await lane
    .getByRole("button", {
      name: inOrder(
        en("reader.session.Connected"),
        en("reader.range", { from: "10:15:00", to: "10:15:09" }),
      ),
    })
    .press("Enter");
  await page.locator(".reader-lines [aria-current]", { hasText: "establishment" }).waitFor();
});

test("the lab passes logs on, and their text stays text", async ({ lab }) => {
  const { page, requests } = await lab.open({ greeted: true, calm: true });
  expect(requests.filter((url) => /zablab_explain|log-reader/.test(url))).toEqual([]);
  for (const name of ["", "zookeeper.out", "copy.txt"]) {
    await page.locator('[data-host="s3"]').waitFor();
    await send(page, `WARN Failed to resolve address: <img/src=${name}>`, name);
    await page
      .getByText(en("finding.unresolved-name.host.title", { address: `<img/src=${name}>` }))
      .first()
      .waitFor();
    expect(await page.locator(".reader img").count()).toBe(0);
    await page.goBack();
  }
});

test("other text is refused, and gzip files add up", async ({ lab }) => {
  const { page } = await lab.open({ route });
  await page.getByLabel(en("reader.paste")).fill("hello");
  await page.getByRole("button", { name: en("reader.explain"), exact: true }).click();
  await page.getByText(en("reader.error.notALog")).waitFor();
  await picture(page, "explain-empty");
  const files = logsOf("3.9-pause-leader");
  await page.locator("[type=file]").setInputFiles(files.slice(0, 1));
  await page.getByRole("button", { name: en("reader.add") }).click();
  await page.locator("[type=file]").setInputFiles(files.slice(1));
  await page.getByText(en("reader.files", { count: 3 })).waitFor();
  await page.getByRole("button", { name: S2_SILENT }).click();
  await page.getByRole("button", { name: en.like("reader.more") }).click();
  await page.getByRole("button", { name: en("reader.show.all"), exact: true }).click();
  await page.getByText("Follower.followLeader").first().waitFor();
  await picture(page, "explain-all");
});

test("a replay that ends differently says so", async ({ lab }) => {
  const { page } = await lab.open({ route });
  await page.getByLabel(en("reader.paste")).waitFor();
  await send(
    page,
    `INFO Notification: 1 (n.leader), 0x0 (n.zxid), 0x1 (n.round), LOOKING (n.state), 1 (n.sid), 0x0 (n.peerEpoch) LOOKING (my state)
     INFO Have smaller server identifier, so dropping the connection: (2, 1)
     INFO LEADING`,
  );
  await page
    .getByRole("button", { name: anyOf(en("reader.replay.short"), en("reader.replay")) })
    .click();
  await page.getByText(en("reader.replay.differs", { server: "S1" })).waitFor();
});
