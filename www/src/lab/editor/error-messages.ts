// Translates the simulator's diagnostics.
import type { Change, Issue } from "../../engine/types";
import { shorten } from "../../i18n/format-fields";
import { characterName } from "../../i18n/invisible-characters";
import { t, tUntyped } from "../../i18n/t.svelte";

/** Longer values, such as a pasted paragraph that was taken for a key, are shortened. */
const VALUE_LENGTH_MAX = 160;

export function issueText({ code, variant, args, detail }: Issue): string {
  const values = Object.entries(args).map(([name, value = ""]) => {
    return [name, name === "character" ? characterName(value) : shorten(value, VALUE_LENGTH_MAX)];
  });
  const text = tUntyped(
    variant ? `issue.${code}.${variant}` : `issue.${code}`,
    Object.fromEntries(values) as Record<string, string>,
  );
  return detail === null
    ? text
    : t("issue.withDetail", { text, detail: shorten(detail, VALUE_LENGTH_MAX) });
}

export function fixLabel(fix: Change): string {
  if (fix.set === "servers") return t("fix.servers", { sid: fix.count });
  if (fix.set === "last-zxid") return t("fix.logs");
  if (fix.set === "move-up") return t("fix.moveUp");
  return t(fix.set === "established" ? "fix.established" : "fix.replace");
}
