// Follows docs/guide/what-if.md.
import { resultCaption, watchUntil } from "./lab.ts";
import type { OpenTab } from "./tab.ts";

export async function whatIf(open: OpenTab): Promise<void> {
  const tab = await open("#/lab", { hasMotion: true });
  const { page } = tab;
  await page.setViewportSize({ width: 1100, height: 720 });
  await page.getByRole("button", { name: "Write pink" }).click();
  await watchUntil(tab, resultCaption(tab, "1:3"));

  await tab.host("s3").click();
  await tab.choose("action.crash");
  await watchUntil(
    tab,
    tab.message("step.state.some", { host: "S2", servers: ["S1", "S2"], count: 2 }),
  );

  await tab.choose("whatIf.title");
  await tab.message("whatIf.moments").click();
  const sweep = page.locator("[data-sweep=done]");
  await sweep.getByRole("slider").press("Shift+ArrowRight");
  await tab.save("what-if", sweep);
}
