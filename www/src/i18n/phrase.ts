// Words the phrases in which the simulator reports on its reruns.
import type { Phrase } from "../engine/types";
import { contextOf, type Scene } from "./caption";
import { formatArg } from "./narrate";
import { isKey, t, tUntyped } from "./t.svelte";

export function phraseText(scene: Scene, { key, args, parts = [] }: Phrase): string {
  const context = contextOf(scene, []);
  const values = Object.fromEntries([
    ...Object.entries(args).map(([name, arg]) => [name, formatArg(arg, context)] as const),
    ...parts.map(([name, part]) => [name, phraseText(scene, part)] as const),
  ]);
  const message = `why.${key}`;
  const action = isKey(message) ? tUntyped(message, values) : "";
  const { duration } = values;
  return duration === undefined ? action : t("why.temporary", { action, duration });
}
