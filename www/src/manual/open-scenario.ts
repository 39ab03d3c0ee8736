// Opens a scenario (`#/scenario/stale-read`), optionally at a mark (`…/sync`) or an index entry (`…/packet.reply`).
import type { WorkerClient } from "../engine/worker-client";
import { currentLanguage, loadMessages, t } from "../i18n/t.svelte";
import type { LabWith } from "../engine/model/api";
import type { Selection } from "../engine/model/picture";
import { spareCore } from "../engine/model/spare-simulator";
import { currentId } from "../ui/old-ids";
import { ENTRIES, type Entry } from "./index-entries";
import { isReplicationStep } from "./replication";
import ScenarioCard, { type ScenarioState } from "./ScenarioCard.svelte";
import { commandOf, findScenario, hasTooManyClients, isAboutClients } from "./scenarios";
import { marksOf, scriptOf, scriptPrefix } from "./scripts";
import { loadArticles } from "./texts";

export type OpenScenario = ScenarioState & {
  Card: typeof ScenarioCard;
  title: () => string;
  /** The value of `lab.runs` while the lab shows this scenario. */
  run: number;
};

/** On failure it returns null, and `lab.problem` has the reason. */
export const openScenario = (
  lab: LabWith<"player" | "opener" | "select" | "refuse">,
  address: string,
  spare: () => WorkerClient = spareCore,
): Promise<OpenScenario | null> => lab.opener.whileOpening(() => openAtStart(lab, address, spare));

async function openAtStart(
  lab: LabWith<"player" | "opener" | "select" | "refuse">,
  address: string,
  spare: () => WorkerClient,
): Promise<OpenScenario | null> {
  const [requested = "", ...rest] = address.replace(/^#\/scenario\//, "").split("/");
  const id = currentId(requested);
  const name = rest.join("/");
  const [texts, momentTexts] = await Promise.all([
    loadArticles("scenarios"),
    loadArticles("moments"),
    loadMessages(),
  ]);
  const refuse = (reason: string): null => {
    lab.refuse(reason);
    return null;
  };
  const scenario = findScenario(id);
  const text = texts.find(({ key }) => key === id);
  if (!scenario || !text) return refuse(t("scenario.unknown", { id }));
  if (hasTooManyClients(scenario))
    return refuse(t("scenario.tooManyClients", { command: commandOf(scenario) }));

  const script = await scriptOf(scenario);
  const entry = ENTRIES.find((item) => item.scenario === id && item.key === name);
  const unknownMark = (): null =>
    refuse(t("scenario.unknownMark", { id, name, all: marksOf(script) }));
  const mark = (entry ? entry.mark : name) || scenario.mark;
  if (mark && !marksOf(script).includes(mark)) return unknownMark();

  const explained = entry ? [] : momentTexts.filter(({ key }) => key.startsWith(`${id}/`));
  const marks = [mark, ...explained.map(({ key }) => key.slice(id.length + 1))];
  const counting = countSteps(
    marks.map((one) => scriptPrefix(script, one)),
    spare,
  );
  const skipsReplication = isAboutClients(scenario) && !entry;
  if (!(await lab.opener.openPlayed(script, 0, skipsReplication ? isReplicationStep : undefined)))
    return null;
  const run = lab.runs;
  const [from = 0, ...positions] = await counting;
  const start = await findStart(lab, from, entry);
  if (lab.runs !== run) return null;
  if (!start) return unknownMark();
  const { at, selection } = start;
  lab.player.seekPosition(at);
  lab.select(selection);
  const quiet =
    selection?.kind === "flight" &&
    lab.frameAt(at)?.sent.find((item) => item.id === selection.id)?.quiet === true;
  return {
    Card: ScenarioCard,
    scenario,
    text,
    title: () => text[currentLanguage()].title,
    entry,
    moments: explained.map((text, index) => ({ text, position: positions[index] ?? 0 })),
    quiet,
    skipsReplication,
    start: at,
    run,
  };
}

/** Counts each script's steps in a second simulator, so that the lab's history is unaffected. A failure counts as 0. */
async function countSteps(
  scripts: readonly string[],
  spare: () => WorkerClient,
): Promise<number[]> {
  let core: WorkerClient | undefined;
  const counts: number[] = [];
  for (const played of scripts) {
    const reply = played ? (core ??= spare()).ask({ do: "open", played }) : null;
    counts.push((await reply?.catch(() => null))?.view.length ?? 0);
  }
  core?.close();
  return counts;
}

async function findStart(
  lab: LabWith<"player" | "opener" | "select" | "refuse">,
  from: number,
  entry: Entry | undefined,
): Promise<{ at: number; selection: Selection } | null> {
  if (!entry) return (await lab.player.reach(from)) ? { at: from, selection: null } : null;
  for (let at = from + 1; at <= lab.preparedSteps && (await lab.player.reach(at)); at += 1) {
    const frame = lab.frameAt(at);
    const selection = frame && entry.find(frame);
    if (selection !== undefined) return { at, selection };
  }
  return null;
}
