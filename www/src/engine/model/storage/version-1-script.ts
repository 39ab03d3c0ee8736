// Stored data contains digests of scripts, and the script of free play, as version 1 wrote them.

/**
 * Returns a script of version 2 with the text that it had as version 1, in which the revision was
 * the first setting. Any other script is unchanged.
 */
export function asVersion1(script: string): string {
  const version1 = script.replace(/^zablab script 2$/m, "zablab script 1");
  return version1 === script ? script : version1.replace(/^(?=given )/m, "given revision 4\n");
}
