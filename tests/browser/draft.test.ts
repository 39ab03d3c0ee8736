// The draft that the first `cargo xtask up` serves. Here it is the whole page with the draft's tag.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import type { Lab } from "./harness";
import { click, opened } from "./reader";
import { en } from "./wording";

/** Returns the page, and a function after which the host serves the complete one. */
async function openDraft(lab: Lab, route: string): Promise<[Page, () => void]> {
  let tag = '<meta name="draft">';
  const { page } = await lab.open({
    route,
    calm: true,
    prepare: async (page) => {
      await page.route(lab.url, async (request) => {
        const response = await request.fetch();
        const body = (await response.text()).replace("</head>", `${tag}</head>`);
        await request.fulfill({ response, body });
      });
    },
  });
  return [page, () => (tag = "")];
}

const notice = (page: Page) => page.getByRole("status").getByText(en("draft.building"));

test("the log reader says that it is being built, and then appears", async ({ lab }) => {
  const [page, complete] = await openDraft(lab, "#/real/logs");
  await notice(page).waitFor();
  expect(await page.locator("main.reader").count()).toBe(0);

  complete();
  await page.locator("main.reader").waitFor();
});

test("an HTML file is saved once it has been built", async ({ lab }) => {
  const [page, complete] = await openDraft(lab, "#/lab");
  await opened(page);
  await click(page, en("header.share"));
  await click(page, en("share.html"));
  await notice(page).waitFor();

  const saved = page.waitForEvent("download");
  complete();
  expect((await saved).suggestedFilename()).toMatch(/\.html$/);
});
