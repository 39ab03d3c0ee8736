// How the stage of each lab is currently shown, so that an exported image can look the same.
import type { Host } from "../../engine/types";
import type { LabView } from "../../engine/model/api";
import type { Level } from "./detail-levels";

export type Look = { level: Level; viewpoint: Host | null };

const looks = new WeakMap<LabView, Look>();

export const setLook = (lab: LabView, look: Look): void => void looks.set(lab, look);

export const lookOf = (lab: LabView): Look =>
  looks.get(lab) ?? { level: "protocol", viewpoint: null };
