// Recognizes a file or pasted text: a link, a script or a `zoo.cfg`.
import { t } from "../../i18n/t.svelte";
import type { LabWith } from "../../engine/model/api";
import { FILE_SIZE_MAX, readTextFile } from "../../engine/model/storage/run-file";
import { chooseEncoding, legacyText } from "../../ui/choose-encoding";
import { editScript, identify } from "./simulator-requests";
import { issueText } from "./error-messages";

/** `error` is ready to show. */
export type Input = { kind: "link" | "script" | "zoo-cfg"; text: string } | { error: string };

export async function readInput(lab: LabWith<"queries">, source: string | File): Promise<Input> {
  const isText = typeof source === "string";
  const file = isText ? { text: source } : await readChosenText(source);
  if ("error" in file) return file;
  const kind = (await identify(lab, file.text)) ?? "unknown";
  if (kind === "empty" || kind === "unknown")
    return { error: t(isText ? "input.no-link" : `input.${kind}`) };
  return { kind, text: file.text };
}

/** Reads a text file, and asks for its encoding unless it is Unicode. `error` is ready to show. */
export async function readChosenText(file: File): Promise<{ text: string } | { error: string }> {
  const read = await readTextFile(file);
  if ("error" in read) return { error: t(`input.${read.error}`, { max: FILE_SIZE_MAX / 2 ** 20 }) };
  if (!read.legacyBytes) return read;

  const legacy = legacyText(read.legacyBytes);
  const encoding = await chooseEncoding(file.name, legacy);
  return encoding ? { text: legacy.read(encoding) } : { error: t("input.no-encoding") };
}

/** Returns true for a link or a script, in any encoding. */
export async function isRun(lab: LabWith<"queries">, source: string | File): Promise<boolean> {
  const file = typeof source === "string" ? { text: source } : await readTextFile(source);
  const kind = "text" in file && (await identify(lab, file.text));
  return kind === "link" || kind === "script";
}

/** Returns the error message if a script is too large even for the editor. */
export async function sizeError(lab: LabWith<"queries">, script: string): Promise<string | null> {
  const issue = (await editScript(lab, script))?.diagnostics[0]?.issue;
  return issue?.code === "too-large" || issue?.code === "too-many-lines" ? issueText(issue) : null;
}
