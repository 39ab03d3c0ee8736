/** Returns the lines of a text file, without comments and empty lines. */
export const dataLines = (file: string): string[] =>
  file
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));
