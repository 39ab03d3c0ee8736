// Recognizes a file or pasted text: a link, a script or a `zoo.cfg`.
import { t } from "../../i18n/t.svelte";
import type { LabWith } from "../../engine/model/api";
import { FILE_SIZE_MAX, readTextFile } from "../../engine/model/storage/run-file";
import { editScript, identify } from "./simulator-requests";
import { issueText } from "./error-messages";

/** `notice` says which legacy encoding was assumed. `error` is ready to show. */
export type Input =
  | { kind: "link" | "script" | "zoo-cfg"; text: string; notice: string }
  | { error: string };

export async function readInput(lab: LabWith<"queries">, source: string | Blob): Promise<Input> {
  const isText = typeof source === "string";
  const file = isText ? { text: source, encoding: null } : await readTextFile(source);
  if ("error" in file) return { error: t(`input.${file.error}`, { max: FILE_SIZE_MAX / 2 ** 20 }) };
  const { text, encoding } = file;
  const kind = (await identify(lab, text)) ?? "unknown";
  if (kind === "empty" || kind === "unknown")
    return { error: t(isText ? "input.no-link" : `input.${kind}`) };
  return { kind, text, notice: encoding ? t("input.encoding", { encoding }) : "" };
}

/** Returns the error message if a script is too large even for the editor. */
export async function sizeError(lab: LabWith<"queries">, script: string): Promise<string | null> {
  const issue = (await editScript(lab, script))?.diagnostics[0]?.issue;
  return issue?.code === "too-large" || issue?.code === "too-many-lines" ? issueText(issue) : null;
}
