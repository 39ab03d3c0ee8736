// Parses the `@try` directive, with which a lesson's step or a story names a sweep.
import type { VariableName } from "../../types";
import type { Topic } from "./what-if.svelte";

export type DeclaredTopic = Topic & { value: VariableName | undefined };

export const VALUES: readonly VariableName[] = [
  "sync-limit",
  "tick-time",
  "session-timeout",
  "servers",
  "delay",
  "disk-latency",
  "duration",
];
export const MEASURES = ["outage", "latency"] as const;

/** Parses `moment of ACTION` or `VALUE [MEASURE] [of ACTION]`. Throws if the text is neither. */
export function parseTopic(text: string): DeclaredTopic {
  const [, name, measureName, fault] =
    /^(\S+)(?: (outage|latency))?(?: of (.+))?$/.exec(text) ?? [];
  const value = VALUES.find((known) => known === name);
  const measure = MEASURES.find((known) => known === measureName);

  const isMoment = name === "moment" && fault !== undefined && !measure;
  if (!value && !isMoment) {
    throw new Error(
      `invalid "@try ${text}": expected "moment of ACTION", or one of ${VALUES.join(", ")}`,
    );
  }
  return { value, measure, fault };
}
