// Finds the scripts that run revision 1 only because they name no revision, which fails a test.
// sim/src/script/parsing/parse/test_guard.rs applies the same rule to the native simulator.

/** A header or a line that names the revision, or the comment that asks for the default. */
export const NAMES_REVISION = /zablab\s+script\s+2|given\s+revision|# default revision/i;

export const NO_REVISION =
  "expected `zablab script 2`, `given revision` or `# default revision` in a test";

/** Returns the script that a request opens, if that script names no revision. */
export function scriptWithoutRevision(request: unknown): string | undefined {
  const fields = Object(request) as Record<string, unknown>;
  const text = fields["script"] ?? fields["played"];
  return fields["do"] === "open" && typeof text === "string" && !NAMES_REVISION.test(text)
    ? text
    : undefined;
}
