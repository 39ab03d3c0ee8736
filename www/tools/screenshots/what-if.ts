// Follows docs/guide/what-if.md.
import { watchUntil } from "./lab.ts";
import type { OpenTab } from "./tab.ts";

export async function whatIf(open: OpenTab): Promise<void> {
  const tab = await open("#/lab", { hasMotion: true });
  const { page } = tab;
  await page.setViewportSize({ width: 1100, height: 720 });
  await page.getByRole("button", { name: "Write pink" }).click();
  await watchUntil(tab, page.locator("[data-transcript] .rest"));

  await tab.choose("whatIf.title");
  await tab.message("whatIf.moments").click();
  const sweep = page.locator("[data-sweep=done]");
  await sweep.getByRole("slider").press("Shift+ArrowRight");
  await tab.save("what-if", sweep);
}
