// Opens `#/scenario/zb-4`, a mark of it (`…/sync`), or an entry of the index in it (`…/packet.reply`).
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { ENTRIES, type Entry } from "./entries";
import ScenarioCard from "./ScenarioCard.svelte";
import { commandOf, isCrowd, type Scenario, SCENARIOS } from "./scenarios";
import { before, marksOf, scriptOf } from "./scripts";
import { type Text, textsOf } from "./texts";

export type OpenScenario = {
  Card: typeof ScenarioCard;
  scenario: Scenario;
  text: Text;
  entry: Entry | undefined;
  /** Which of the lab's runs it is about. */
  run: number;
};

/** If it does not open, the lab has the reason. */
export async function openScenario(lab: LabApi, address: string): Promise<OpenScenario | null> {
  const [id = "", ...rest] = address.replace(/^#\/scenario\//, "").split("/");
  const name = rest.join("/");
  const [texts] = await Promise.all([textsOf("scenarios"), loadBundles("reference", "protocol", "pieces")]);
  const refuse = (why: string): null => {
    lab.refuse(why);
    return null;
  };
  const scenario = SCENARIOS.find((one) => one.id === id);
  const text = texts.find(({ key }) => key === id);
  if (!scenario || !text) return refuse(t("scenario.unknown", { id }));
  if (isCrowd(id)) return refuse(t("scenario.crowd", { command: commandOf(id) }));

  const script = await scriptOf(id);
  const entry = ENTRIES.find((one) => one.scenario === id && one.key === name);
  const noMoment = (): null => refuse(t("scenario.noMoment", { id, name, all: marksOf(script) }));
  const mark = (entry ? entry.mark : name) || scenario.mark;
  if (mark && !marksOf(script).includes(mark)) return noMoment();

  // How many steps lie before a line, the script up to that line tells.
  const skipped = before(script, mark);
  if (skipped && !(await lab.openPlayed(skipped))) return null;
  if (!(await lab.openPlayed(script, skipped ? lab.way : 0))) return null;
  const run = lab.runs;
  if (entry && !(await goTo(lab, entry)) && lab.runs === run) return noMoment();
  return { Card: ScenarioCard, scenario, text, entry, run };
}

async function goTo(lab: LabApi, { find }: Entry): Promise<boolean> {
  const run = lab.runs;
  for (let at = lab.cursor.position + 1; at <= lab.way && await lab.reach(at) && lab.runs === run; at += 1) {
    const frame = lab.frameAt(at);
    const found = frame && find(frame);
    if (found === undefined) continue;
    if (found?.kind === "flight" && frame?.sent.some(({ id, quiet }) => quiet && id === found.id)) lab.showHeartbeats = true;
    lab.seekPosition(at);
    lab.select(found);
    return true;
  }
  return false;
}
