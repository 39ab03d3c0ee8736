// Takes the pictures of docs/guide that no tutorial provides.
import { type OpenTab, VIEWPORT } from "./tab.ts";

async function course(open: OpenTab): Promise<void> {
  const map = await open("#/learn");
  await map.message("chapter.basics").waitFor();
  await map.save("course");

  const challenge = await open("#/challenge/ack-before-fsync");
  await challenge.host("s1").waitFor();
  await challenge.save("challenge");
}

async function gallery(open: OpenTab): Promise<void> {
  const tab = await open("#/learn/scenarios");
  await tab.page.getByRole("link", { name: "Split brain" }).last().waitFor();
  await tab.save("gallery");
}

async function sharing(open: OpenTab): Promise<void> {
  const tab = await open("#/lab");
  const dialog = tab.page.getByRole("dialog");
  await tab.host("s1").waitFor();
  await tab.control("timeline.play").waitFor();
  await tab.page.setViewportSize({ ...VIEWPORT, height: 1000 });
  await tab.host("s3").click();
  await tab.choose("action.crash", "header.share");
  await tab.control("share.copyEmbed").waitFor();
  await tab.save("share", dialog);
  await tab.choose("share.asExercise");
  await dialog.getByLabel("Title").fill("A leader crashes");
  await dialog.getByLabel("Question").fill("S3 has crashed. Who leads next?");
  await tab.save("exercise", dialog);
}

async function editor(open: OpenTab): Promise<void> {
  const tab = await open("#/lab");
  await tab.host("s1").waitFor();
  await tab.choose("header.edit");
  await tab.control("editor.run").waitFor();
  for (const [index, zxid] of ["1:9", "1:8", "1:8"].entries())
    await tab.page.getByRole("textbox", { name: "Last zxid" }).nth(index).fill(zxid);
  await tab.page.locator(":focus").blur();
  await tab.save("editor");
}

async function embed(open: OpenTab): Promise<void> {
  const tab = await open("?embed&step=2#/lesson/leader-election");
  await tab.page.setViewportSize({ width: 800, height: 450 });
  await tab.host("s1").waitFor();
  await tab.save("embed");
}

export async function guide(open: OpenTab): Promise<void> {
  for (const takePictures of [course, gallery, sharing, editor, embed]) await takePictures(open);
}
