// What the simulator has found in the source of a lesson's script. It is part of `run.json`, which
// tests/integration/lessons/script_facts.rs writes.

/** Lines are counted from 1. */
export type QuestionFacts = {
  /** The key of the correct answer, if the script records it. */
  correct: string | null;
  /** The `predict` line. */
  line: number;
  /** The last line of the header and the `given` lines. */
  settings_end: number;
  /** The earlier lines that describe the run without changing it: expectations and output. */
  assertions: readonly number[];
};

export type AnalyzedScript = {
  script: string;
  /** The ids of the injected bugs, in script order. */
  bugs?: readonly string[];
  /** Equal for scripts with the same servers and sites. */
  hosts?: string;
  questions?: Readonly<Record<string, QuestionFacts>>;
  /** The line of each `goal`, counted from 1. */
  goals?: Readonly<Record<string, number>>;
};
