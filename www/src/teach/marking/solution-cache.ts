// Keeps the simulator's answers for as long as the tab is open, so that a reload does not repeat them.
import { version } from "../../../package.json";
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
import type { Solutions } from "../playlist/variant-solver";

const KEY = `zablab.solutions.${version}`;

export const loadSolutions = (): Solutions =>
  new Map(readStored<[string, unknown][]>("tab", KEY, (entries) => entries.every(Array.isArray)));

export const saveSolutions = (solutions: Solutions): void =>
  void writeStored("tab", KEY, [...solutions]);
