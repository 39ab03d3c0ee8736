// The editor's requests to the simulator. Each returns null if the simulator has failed.
import type { Change, Scenario, ScriptWord, TextKind } from "../../engine/types";
import type { LabWith } from "../../engine/model/api";

export async function editScript(
  lab: LabWith<"queries">,
  script: string,
  change: Change | null = null,
): Promise<Scenario | null> {
  const reply = await lab.queries.editorTask({ is: "edit", script, change });
  return reply?.is === "edit" ? reply.scenario : null;
}

/**
 * Returns the current branch as a script, with the comments of the script that it was opened from.
 * With `toCursor`, the script also runs the steps between the last action and the cursor.
 */
export async function runScript(
  lab: LabWith<"queries">,
  toCursor: boolean,
): Promise<{ script: string; exact: boolean } | null> {
  const source = lab.futureHidden ? null : lab.source;
  const reply = await lab.queries.editorTask({ is: "export", source, to_cursor: toCursor });
  return reply?.is === "export" ? reply : null;
}

export async function identify(lab: LabWith<"queries">, text: string): Promise<TextKind | null> {
  const reply = await lab.queries.editorTask({ is: "identify", text });
  return reply?.is === "identify" ? reply.kind : null;
}

export async function scriptWords(lab: LabWith<"queries">): Promise<ScriptWord[]> {
  const reply = await lab.queries.editorTask({ is: "words" });
  return reply?.is === "words" ? reply.words : [];
}
