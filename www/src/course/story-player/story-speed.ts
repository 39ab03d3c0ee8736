// Remembers the speed at which the user watches stories.
import type { LabWith } from "../../engine/model/api";
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";

export const STORY_SPEEDS = [0.5, 1, 2];

const STORAGE_KEY = "zablab.storySpeed";

const isSpeed = (speed: number): boolean => STORY_SPEEDS.includes(speed);

export function chooseSpeed(lab: LabWith<"player">, speed: number): void {
  lab.player.setSpeed(speed);
  writeStored("browser", STORAGE_KEY, speed);
}

/** Returns a function that gives the lab its own speed back. */
export function applyStorySpeed(lab: LabWith<"player">): () => void {
  const own = lab.speed;
  lab.player.setSpeed(readStored("browser", STORAGE_KEY, isSpeed) ?? own);
  return () => lab.player.setSpeed(own);
}
