import type { Focus } from "../../src/stage/focus";

export const NO_FOCUS: Focus = { hosts: [], links: [], zxids: [], paths: [], parts: [] };
