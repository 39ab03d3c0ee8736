// Playback commands shared by the keyboard and the timeline. Each either moves or shows a notice.
import { SPEEDS } from "../../engine/model/playback/playback-speed";
import type { LabWith, StepBy } from "../../engine/model/api";
import { clearNotice, showNotice } from "./notice.svelte";

export function changeSpeed(lab: LabWith<"player">, by: 1 | -1): void {
  lab.player.setSpeed(SPEEDS[SPEEDS.indexOf(lab.speed) + by] ?? lab.speed);
}

/** A command also fails if another one moves the cursor first. The run is not idle then. */
async function moves(lab: LabWith<"player">, command: () => Promise<boolean>): Promise<boolean> {
  const { cursor } = lab;
  return (await command()) || lab.cursor !== cursor;
}

export async function stepForward(lab: LabWith<"player">, by: StepBy = {}): Promise<void> {
  clearNotice();
  if (await moves(lab, () => lab.player.playStep(by))) return;
  // Messages may still be in flight after the last milestone.
  if (by.chapter) await runUntilQuiet(lab);
  else showNotice(by.server === undefined ? "actions.notice.quiet" : "actions.notice.noServerStep");
}

export function stepBack(lab: LabWith<"player">, by: StepBy = {}): void {
  clearNotice();
  if (!lab.player.stepBack(by)) showNotice("actions.notice.atStart");
}

export async function runUntilQuiet(lab: LabWith<"player">): Promise<void> {
  clearNotice();
  if (!(await moves(lab, () => lab.player.runUntilQuiet()))) showNotice("actions.notice.quiet");
}

export async function advanceBy(lab: LabWith<"player">, ms: number): Promise<void> {
  clearNotice();
  if (!(await lab.player.advanceBy(ms))) showNotice("actions.notice.cannotAdvance");
}

/** Goes to the end of the track. From there, it runs until the ensemble is quiet. */
export async function goToEnd(lab: LabWith<"player">): Promise<void> {
  if (lab.displayNow >= lab.trackDuration) return runUntilQuiet(lab);
  clearNotice();
  lab.player.toEnd();
}
