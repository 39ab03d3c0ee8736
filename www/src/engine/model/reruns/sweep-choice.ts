// Finds what a topic names among the faults and values of a run.
import type { MovableFault, VariableName, Variables } from "../../types";
import type { SweepChoice } from "../record/branching-run";
import type { Topic } from "./what-if.svelte";

/** Returns null if the run has no such fault or value. */
export function choiceFor(topic: Topic, variables: Variables, cursor: number): SweepChoice | null {
  if (wantsOffer(topic, variables, cursor)) return { fault: variables.faults.length };
  const fault =
    topic.fault === undefined
      ? defaultFault(topic, variables, cursor)
      : faultIndex(variables, topic.fault);
  if (topic.value === undefined) return fault === null ? null : { fault };

  const named = variables.values.filter(
    ({ name }) => topic.value === "any" || topic.value === name,
  );
  const preferred = preferredValue(topic, variables);
  const variable =
    named.find((one) => one.fault === null && one.name === preferred) ??
    named.find((one) => one.fault !== null && one.fault === fault) ??
    named.find(({ name }) => name === variables.suggested) ??
    named[0];
  if (!variable) return null;
  return { ...valueChoice(variable), ...(topic.measure && { measure: topic.measure }) };
}

/** The faults whose moments can be tried, by their index. */
export const movableFaults = ({ faults, offered }: Variables): MovableFault[] =>
  offered ? [...faults, offered] : faults;

/** After a write, the default is a crash of the leader, unless a story has its own subject. */
function wantsOffer(topic: Topic, variables: Variables, cursor: number): boolean {
  const { offered, faults } = variables;
  const isOpen = [topic.fault, topic.value, topic.end].every((part) => part === undefined);
  if (!offered || !isOpen || preferredFault(topic, variables) !== null) return false;
  return faults.length === 0 || cursor >= offered.first;
}

/** Returns what to try if nothing varies with `first`, unless the topic names its subject. */
export function alternativesTo(
  first: SweepChoice,
  topic: Topic,
  variables: Variables,
): SweepChoice[] {
  if (topic.choice) return [];
  if (topic.value === undefined) {
    const isNamed = topic.fault !== undefined || preferredFault(topic, variables) !== null;
    if (isNamed || first.fault === variables.faults.length) return [];
    const distance = (fault: number): number => Math.abs(fault - (first.fault ?? 0));
    const others = [...variables.faults.keys()].filter((fault) => fault !== first.fault);
    return others.sort((a, b) => distance(a) - distance(b)).map((fault) => ({ fault }));
  }

  if (topic.value !== "any" || first.value === topic.preferred) return [];
  return variables.values
    .map((variable) => ({
      ...valueChoice(variable),
      ...(topic.measure && { measure: topic.measure }),
    }))
    .filter(({ value, fault }) => value !== first.value || fault !== first.fault);
}

export function valueChoice({ name, fault }: Variables["values"][number]): SweepChoice {
  return fault === null ? { value: name } : { value: name, fault };
}

/** A pause is given, whereas the session timeout that must outlast it is a choice. */
function preferredValue(topic: Topic, { suggested }: Variables): VariableName | undefined {
  if (topic.preferred || topic.fault !== undefined) return topic.preferred;
  const isAsked = topic.about === "session" || topic.about === "holders";
  return isAsked || suggested === "session-timeout" ? "session-timeout" : undefined;
}

function preferredFault(topic: Topic, variables: Variables): number | null {
  return topic.preferredFault ? faultIndex(variables, topic.preferredFault) : null;
}

function defaultFault(topic: Topic, variables: Variables, cursor: number): number | null {
  const preferred = preferredFault(topic, variables);
  if (preferred !== null) return preferred;

  // A fault at time 0 only sets the run up, so it is not the default.
  const afterSetup = variables.faults.find(({ at_us }) => at_us > 0)?.first ?? 0;
  return faultIndex(variables, Math.max(cursor, afterSetup));
}

/** `wanted` has the forms of `Topic.fault`. An action names the last fault that matches, or the first
 * if it begins with `first`. */
export function faultIndex({ faults }: Variables, wanted: number | string): number | null {
  if (typeof wanted === "string") {
    const name = wanted.replace(/^first /, "");
    const matches = ({ keyword, head, action }: MovableFault): boolean =>
      [keyword, head, action].includes(name);
    const index = name === wanted ? faults.findLastIndex(matches) : faults.findIndex(matches);
    return index < 0 ? null : index;
  }

  if (faults.length === 0) return null;
  const latest = faults.findLastIndex(({ first }) => first <= wanted);
  return Math.max(0, latest);
}
