// The settings with which a run's actions can be replayed, and their names.
import { bugDescription } from "../../i18n/bugs";
import { t } from "../../i18n/t.svelte";
import { bugsFor } from "../../engine/model/setups/bugs";
import { DEFAULT, type Election, ELECTIONS } from "../../engine/model/setups/presets";
import { changesElection, CORRECT, type Variant } from "../../engine/model/reruns/run-settings";
import type { RunSettings } from "../../engine/types";

const electionOf = ({ election }: RunSettings): Election => election ?? DEFAULT.election;

/** The value of a variant's option. It differs from that of any branch, which is a number. */
export function variantId(variant: Variant): string {
  if (changesElection(variant)) return `election-alg ${variant}`;
  return variant === CORRECT ? variant : `bug ${variant}`;
}

/** The variants of a run with these settings, the most useful first. */
export function variantsOf(settings: RunSettings): { value: Variant; label: string }[] {
  const { is_paxos, bugs } = settings;
  const options: { value: Variant; label: string }[] = [];
  if (bugs.length > 0) options.push({ value: CORRECT, label: t("diagram.twin.correct") });
  for (const algorithm of is_paxos ? [] : ELECTIONS) {
    if (algorithm === electionOf(settings)) continue;
    options.push({ value: algorithm, label: t(`diagram.election.${algorithm}`) });
  }
  for (const bug of bugsFor(is_paxos)) {
    const label = t("diagram.twin.bug", { bug, description: bugDescription(bug) });
    if (!bugs.includes(bug)) options.push({ value: bug, label });
  }
  return options;
}

/** Names a run after the setting that a variant changes. */
export function settingName(settings: RunSettings, variant: Variant): string {
  if (changesElection(variant)) return t(`diagram.election.${electionOf(settings)}`);
  const { bugs } = settings;
  return bugs.length > 0 ? t("diagram.twin.buggy", { bugs }) : t("diagram.twin.correct");
}

/** The variant that leads back to a run with these settings. */
export function reverseOf(settings: RunSettings, variant: Variant): Variant {
  if (changesElection(variant)) return electionOf(settings);
  return variant === CORRECT ? (settings.bugs[0] ?? CORRECT) : CORRECT;
}
