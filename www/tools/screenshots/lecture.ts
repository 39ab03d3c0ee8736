// Follows docs/tutorials/lecture.md.
import { pathToFileURL } from "node:url";

import { SCRATCH } from "./paths.ts";
import type { OpenTab, Tab } from "./tab.ts";

const STUDENT_ID = "1001";
const GENERATED_PROBLEMS = 5;
const ENGLISH = { name: "Test", answer: "The old leader may have committed it." };
const CHINESE = { name: "测试", answer: "旧Leader可能已经提交了它。" };

async function present(tab: Tab): Promise<void> {
  const { page } = tab;
  await Promise.all([page.waitForEvent("popup"), tab.choose("notes.title")]);
  await tab.choose("lecture.start");
  await page.getByRole("button", { name: tab.text("lecture.items", { place: "1/13" }) }).click();
  await page.getByRole("menuitemradio", { name: /^6\./ }).click();
  await tab.host("s1").waitFor();
  await tab.settle();
  await page.keyboard.press("PageDown");
  await page.locator("[data-answer=s1]").waitFor();
  await tab.save("lecture-predict");
  await page.locator("[data-answer=s1]").click();
  await page.locator("[data-part=by-zxid][data-mode=reading]").waitFor();
  await tab.save("lecture-result");

  await tab.choose("lecture.tryIt");
  await tab.control("timeline.play").waitFor();
  await tab.settle();
  await tab.host("s1").click();
  await tab.choose("action.crash", "timeline.play", "lecture.return", "lecture.exit");
}

/** Returns the hand-in code. */
async function doHomework(tab: Tab): Promise<string> {
  const { name, answer } = tab.language === "en" ? ENGLISH : CHINESE;
  await tab.field("assignment.id").fill(STUDENT_ID);
  await tab.field("assignment.name").fill(name);
  await tab.choose("assignment.start");
  for (let problem = 0; problem < GENERATED_PROBLEMS; problem += 1) {
    const option = tab.page.locator("[data-answer]").last();
    await option.waitFor();
    if (problem === 0) await tab.save("lecture-homework", tab.page.locator("main"));
    await option.click();
    await option.waitFor({ state: "hidden" });
    await tab.choose("playlist.next");
  }
  await tab.field("assignment.text", { max: 2000 }).fill(answer);
  await tab.choose("assignment.handIn", "assignment.copy");
  return tab.field("assignment.code").inputValue();
}

async function mark(tab: Tab, code: string): Promise<void> {
  await tab.field("mark.codes").fill(code);
  await tab.message("mark.written", { done: 0, all: 1 }).click();
  await tab.page.getByRole("spinbutton", { name: STUDENT_ID }).fill("2");
  await tab.page.keyboard.press("Tab");
  // The manual is in the students' file, so its picture must not show the model answer.
  await tab.message("mark.written", { done: 1, all: 1 }).click();
  await tab.page.setViewportSize({ width: 1024, height: 2000 });
  const results = tab.page.locator("section", { has: tab.control("mark.download") }).last();
  await tab.save("lecture-marks", results);
  await tab.download("mark.download", SCRATCH);
}

export async function lecture(open: OpenTab): Promise<void> {
  const tab = await open("", { hasMotion: true });
  const card = tab.page.locator("[data-ready=zab-short]");
  await tab.choose("header.course", "header.teach");
  await tab.save("lecture-card", card);
  for (const material of ["notes.title", "ref.handout"] as const) {
    await tab.control(material, card).click();
    await tab.control("handout.print").waitFor();
    await tab.choose("nav.teach");
  }
  await tab.control("header.present", card).click();
  await tab.control("lecture.start").waitFor();
  await present(tab);

  await tab.control("ready.assign", card).click();
  const homework = await tab.download("share.html", SCRATCH);
  await tab.choose("dialog.close");
  const code = await doHomework(await open(pathToFileURL(homework).href));
  await tab.choose("nav.mark");
  await mark(tab, code);
}
