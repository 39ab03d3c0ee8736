// The settings with which a run's actions can be replayed, and their names.
import { bugDescription } from "../../i18n/bugs";
import { t } from "../../i18n/t.svelte";
import { bugsFor } from "../../engine/model/setups/bugs";
import { DEFAULT, type Election, ELECTIONS } from "../../engine/model/setups/presets";
import type { Variant } from "../../engine/model/reruns/run-schedule";

const electionOf = (given: readonly string[]): Election =>
  ELECTIONS.find((algorithm) => given.includes(`election-alg ${algorithm}`)) ?? DEFAULT.election;

const bugsOf = (given: readonly string[]): string[] =>
  given.flatMap((line) => /^bug (.+)/.exec(line)?.[1] ?? []);

export const changesElection = (variant: Variant): boolean => variant.startsWith("election-alg ");

/** The variants of a run with these `given` lines, the most useful first. */
export function variantsOf(given: readonly string[]): { value: Variant; label: string }[] {
  const isPaxos = given.some((line) => line.startsWith("paxos "));
  const bugs = bugsOf(given);
  const options: { value: Variant; label: string }[] = [];
  if (bugs.length > 0) options.push({ value: "correct", label: t("diagram.twin.correct") });
  for (const algorithm of isPaxos ? [] : ELECTIONS) {
    if (algorithm === electionOf(given)) continue;
    options.push({ value: `election-alg ${algorithm}`, label: t(`diagram.election.${algorithm}`) });
  }
  for (const bug of bugsFor(isPaxos)) {
    const label = t("diagram.twin.bug", { bug, description: bugDescription(bug) });
    if (!bugs.includes(bug)) options.push({ value: `bug ${bug}`, label });
  }
  return options;
}

/** Names a run after the setting that a variant changes. */
export function settingName(given: readonly string[], variant: Variant): string {
  if (changesElection(variant)) return t(`diagram.election.${electionOf(given)}`);
  const bugs = bugsOf(given);
  return bugs.length > 0 ? t("diagram.twin.buggy", { bugs }) : t("diagram.twin.correct");
}

/** The variant that leads back to a run with these `given` lines. */
export function reverseOf(given: readonly string[], variant: Variant): Variant {
  if (changesElection(variant)) return `election-alg ${electionOf(given)}`;
  return variant === "correct" ? `bug ${bugsOf(given)[0]}` : "correct";
}
