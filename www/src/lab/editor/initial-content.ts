/** What the editor opens with. Without `script` and `zooCfg`, it is the script of the current run. */
export type EditorStart = {
  script?: string;
  /** A `zoo.cfg` to apply to a new scenario. */
  zooCfg?: string;
  /** Starts a new scenario. */
  blank?: boolean;
};
