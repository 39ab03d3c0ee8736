// A lecturer shares an exercise, and a student answers it in the lab and in an embed.
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible, picture, SIZES, waitFor } from "./harness";
import { opened } from "./reader";
import { en, inOrder, zh } from "./wording";

const WRONG_ANSWER = inOrder(
  en("exercise.wrong", { correct: "S2" }),
  en("exercise.guess", { guess: "S1" }),
);

test("an exercise hides its outcome until the student answers", async ({ lab }) => {
  const author = await lab.open({ calm: true, greeted: true });
  await opened(author.page);
  await author.page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.player.runUntilQuiet();
    await lab.edits.act("crash 3");
    await lab.player.runUntilQuiet();
  });
  await author.page.getByRole("button", { name: en("header.share") }).click();
  await author.page.getByRole("button", { name: en("share.asExercise") }).click();
  await author.page.getByLabel(en("exercise.form.title")).fill("<b>Homework</b> 3");
  await author.page
    .getByLabel(en("exercise.form.question"))
    .fill('S3 has crashed.\nWho "wins", and why?');
  await author.page.getByText(en("exercise.form.answer", { correct: "S2" })).waitFor();
  await expectAccessible(author.page, { within: "dialog" });
  await picture(author.page, "exercise-author");
  const { hash } = new URL(await author.page.getByLabel(en("exercise.form.link")).inputValue());
  await author.close();

  const { page, close } = await lab.open({ calm: true, route: hash });
  const card = page.getByRole("region", { name: "<b>Homework</b> 3" });
  await card.getByText('Who "wins", and why?').waitFor();
  const future = (): Promise<unknown> =>
    page.evaluate(async () => {
      const { lab } = window.zablab;
      await lab.player.runUntilQuiet();
      return lab.frameAt((lab.exercise?.position ?? 0) + 1) ?? null;
    });
  expect(await future()).toBeNull();
  expect(await page.getByRole("button", { name: en("header.edit") }).count()).toBe(0);
  await page.reload();
  await card.waitFor();
  expect(await future()).toBeNull();
  await picture(page, "exercise-question");
  await card.getByRole("button", { name: "S1" }).click();
  await card.getByText(WRONG_ANSWER).waitFor();
  await card
    .getByRole("button", { name: en.family("step.vote.adopted", { host: "S1", leader: "S2" }) })
    .waitFor();
  await card.getByRole("listitem").last().getByRole("button").click();
  await waitFor(page, () => window.zablab.lab.picture?.servers[1]?.up?.role === "Leading");
  await expectAccessible(page, { within: "main" });
  await picture(page, "exercise-answer");
  await close();

  const embed = await lab.open({ language: "zh-CN", size: SIZES.phone, route: `?embed${hash}` });
  await embed.page.getByRole("button", { name: "S2", exact: true }).waitFor();
  await picture(embed.page, "exercise-embed");
  await embed.page.getByRole("button", { name: "S2", exact: true }).tap();
  await embed.page.getByText(zh("exercise.right", { correct: "S2" })).waitFor();
});
