// How a lab on the workbench plays, apart from the user's settings.
import type { LabOptions } from "../../engine/model/lab.svelte";
import { readingTime } from "../../i18n/caption";

export const WORKBENCH_PLAYBACK = { readingTime } satisfies LabOptions;
