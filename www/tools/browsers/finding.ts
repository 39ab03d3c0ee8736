/** A use of a feature that a supported browser lacks. */
export type Finding = {
  /** The path from `www/src`. */
  file: string;
  line: number;
  /** The name under which exceptions.ts can allow the feature. */
  feature: string;
  message: string;
};

/** The text of source files, by their path from `www/src`. */
export type Sources = ReadonlyMap<string, string>;
