// Opens a scenario (`#/scenario/stale-read`), optionally at a mark (`…/sync`) or an index entry (`…/packet.reply`).
import { loadMessages, requestMessages, t } from "../i18n/t.svelte";
import type { LabWith } from "../engine/model/api";
import type { Selection } from "../engine/model/picture/picture";
import { requestedOpening } from "../course/stories/fetch-opening";
import { storyAt, SWEEP_SCREEN } from "../course/stories/stories";
import { currentId } from "../ui/old-ids";
import { ENTRIES, type Entry } from "./index-entries";
import { loadTopicTexts } from "./load-scenario-texts";
import type { ScenarioText } from "../course/stories/scenario-text";
import {
  commandOf,
  findScenario,
  hasTooManyClients,
  isAboutClients,
  type Scenario,
} from "./scenarios";
import { scriptOf } from "./scripts";
import type { ScenarioSource } from "../course/story-player/fix-comparison";
import { ScreenPlayer } from "../course/story-player/screen-player.svelte";
import type { Frame } from "../engine/types";

export type OpenScenario = {
  scenario: Scenario;
  text: ScenarioText;
  /** The index entry that led to the scenario. */
  entry: Entry | undefined;
  /** False if the player has only one screen, the scenario's point. */
  isStory: boolean;
  player: ScreenPlayer;
  /** True if the entry is a packet that is shown only when heartbeats are. */
  quiet: boolean;
  /** True if replication steps are shown only when heartbeats are. */
  skipsReplication: boolean;
  /** The position after the setup. */
  start: number;
  /** The value of `lab.runs` while the lab shows this scenario. */
  run: number;
};

type Lab = LabWith<"player" | "edits" | "opener" | "select" | "refuse">;

/** Returns null if another run is requested meanwhile, or on failure, with a `lab.problem`. */
export const openScenario = (lab: Lab, address: string): Promise<OpenScenario | null> =>
  lab.opener.whileOpening(() => openAtStart(lab, address));

async function openAtStart(lab: Lab, address: string): Promise<OpenScenario | null> {
  const [requested = "", ...rest] = address.replace(/^#\/scenario\//, "").split("/");
  const id = currentId(requested);
  const name = rest.join("/");
  const scenario = findScenario(id);
  const files = await lab.opener.unlessSuperseded(loadFiles(id, storyAt(address) !== undefined));
  if (!files) return null;
  const { text, script = "" } = files;
  const refuse = (reason: string): null => {
    lab.refuse(reason);
    return null;
  };
  if (!scenario || !text) return refuse(t("scenario.unknown", { id }));
  if (hasTooManyClients(scenario))
    return refuse(t("scenario.tooManyClients", { command: commandOf(scenario) }));

  const entry = ENTRIES.find((item) => item.scenario === id && item.key === name);
  const unknownMark = (): null => refuse(t("scenario.unknownMark", { id, name, all: text.marks }));
  const isStory = text.screens.length > 1 && !entry;
  const sweep = (isStory && text.sweep) || undefined;
  const fixId = isStory ? text.fix : undefined;
  const fix = fixId ? async () => [{ text, script }, await loadSource(fixId)] as const : undefined;
  const opensSweep = (sweep ?? fix) !== undefined && name === SWEEP_SCREEN;
  const named = opensSweep ? text.screens.at(-1)?.key : name;
  const mark = entry ? entry.mark || scenario.mark : named;
  if (mark && !text.marks.includes(mark)) return loadMessages().then(unknownMark);

  const screenTexts = isStory ? text.screens : text.screens.slice(-1);
  const setupMark = isStory ? screenTexts[0]?.key : scenario.mark;
  const skipsReplication = isAboutClients(scenario) && !entry;
  if (!(await lab.opener.openPlayed(script, 0, skipsReplication ? isReplicationStep : undefined)))
    return null;
  const run = lab.runs;
  // The simulator does not list the predefined mark `start`.
  const positionOf = (one: string): number => lab.scriptMarks.get(one) ?? 0;
  const setupEnd = setupMark ? positionOf(setupMark) : text.setupSteps;
  const found = await findStart(lab, mark ? positionOf(mark) : setupEnd, entry);
  if (lab.runs !== run) return null;
  if (!found) return unknownMark();

  const { at, selection } = found;
  const start = Math.min(at, setupEnd);
  const screens = screenTexts.map((text) => ({ text, position: positionOf(text.key) }));
  await lab.opener.setOutline({
    setupEnd: start,
    screens: screens.map(({ position }) => position),
  });
  if (lab.runs !== run) return null;
  lab.player.seekPosition(at);
  lab.select(selection);

  const quiet =
    selection?.kind === "flight" &&
    lab.frameAt(at)?.sent.find((item) => item.id === selection.id)?.quiet === true;
  const plan = { screens, look: text.look, end: lab.preparedSteps, sweep, fix };
  const player = new ScreenPlayer(lab, plan);
  if (opensSweep) await player.goTo(screens.length);
  return { scenario, text, entry, isStory, player, quiet, skipsReplication, start, run };
}

/** The text and the script are undefined for an unknown scenario. */
async function loadFiles(
  id: string,
  isStory: boolean,
): Promise<{ text: ScenarioText | undefined; script: string | undefined }> {
  const scenario = findScenario(id);
  // A story uses only the messages of the first view.
  const opening = isStory ? await requestedOpening(id) : null;
  const [texts, script] = await Promise.all([
    opening ? [opening.text] : scenario && loadTopicTexts(scenario.topic),
    opening?.script ?? (scenario && scriptOf(scenario)),
    opening ? requestMessages() : loadMessages(),
  ]);
  return { text: texts?.find(({ key }) => key === id), script };
}

async function loadSource(id: string): Promise<ScenarioSource> {
  const scenario = findScenario(id);
  const texts = scenario && (await loadTopicTexts(scenario.topic));
  const text = texts?.find(({ key }) => key === id);
  if (!scenario || !text) throw new Error(`the scenario ${id} does not exist`);
  return { text, script: await scriptOf(scenario) };
}

async function findStart(
  lab: Lab,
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

/** True if a step only carries a request through the servers, and violates no invariant. */
export const isReplicationStep = ({ narration, broken }: Frame): boolean =>
  broken.length === 0 &&
  narration.length > 0 &&
  narration.every(({ subject }) => subject === "Request" || subject === "Broadcast");
