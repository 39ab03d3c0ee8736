// Opens `#/scenario/zb-4`, a mark of it (`…/sync`), or an entry of the index in it (`…/packet.reply`).
import type { Client } from "../core/client";
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import type { Selection } from "../model/picture";
import { spareCore } from "../model/spare";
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
  /** True if the entry is a packet that is drawn only with the heartbeats. */
  quiet: boolean;
  /** Which of the lab's runs it is about. */
  run: number;
};

/** If it does not open, the lab has the reason. */
export async function openScenario(lab: LabApi, address: string, spare: () => Client = spareCore): Promise<OpenScenario | null> {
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

  const skipped = before(script, mark);
  const from = skipped ? stepsOf(skipped, spare()) : 0;
  if (!(await lab.openPlayed(script))) return null;
  const run = lab.runs;
  const moment = await momentOf(lab, await from, entry);
  if (lab.runs !== run) return null;
  if (!moment) return noMoment();
  const { at, selection } = moment;
  lab.seekPosition(at);
  lab.select(selection);
  const quiet = selection?.kind === "flight" && lab.frameAt(at)?.sent.find((one) => one.id === selection.id)?.quiet === true;
  return { Card: ScenarioCard, scenario, text, entry, quiet, run };
}

/** On another core, so that the lab does not keep it as a run that was left. If that core fails, nothing is skipped. */
const stepsOf = (played: string, core: Client): Promise<number> =>
  core.ask({ do: "open", played }).then(({ view }) => view.length, () => 0).finally(() => core.close());

async function momentOf(lab: LabApi, from: number, entry: Entry | undefined): Promise<{ at: number; selection: Selection } | null> {
  if (!entry) return await lab.reach(from) ? { at: from, selection: null } : null;
  for (let at = from + 1; at <= lab.way && await lab.reach(at); at += 1) {
    const frame = lab.frameAt(at);
    const selection = frame && entry.find(frame);
    if (selection !== undefined) return { at, selection };
  }
  return null;
}
