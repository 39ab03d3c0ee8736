// Records a story's run and that of its fix, for playing them side by side.
import { BranchingRun } from "../../engine/model/record/branching-run";
import { type JudgedRun, PairedRuns } from "../../engine/model/reruns/paired-runs";
import type { WorkerClient } from "../../engine/worker-client";
import type { ScreenText, ScenarioText } from "../stories/scenario-text";

export type ScenarioSource = { text: ScenarioText; script: string };
/** Loads a story, and the scenario of its fix. */
export type FixLoader = () => Promise<readonly [ScenarioSource, ScenarioSource]>;
/** The first text is the story's. */
export type FixComparison = {
  pair: PairedRuns;
  texts: readonly [ScenarioText, ScenarioText];
  /** The screens at which the runs end. */
  lastScreens: readonly (ScreenText | undefined)[];
};

async function play({ text, script }: ScenarioSource, spare: WorkerClient): Promise<JudgedRun> {
  const run = new BranchingRun(spare);
  const { cursor, record } = await run.open({ played: script, from: Infinity });
  record.close();
  const end = run.scriptMarks.get(text.comparedAt ?? "") ?? cursor.position;
  return { record, end, ending: null, bugs: run.bugs };
}

/** Uses a spare simulator, which the caller closes. */
export async function compareWithFix(load: FixLoader, spare: WorkerClient): Promise<FixComparison> {
  const [story, fix] = await load();
  const runs = [await play(story, spare), await play(fix, spare)] as const;
  const texts = [story.text, fix.text] as const;
  const lastScreens = texts.map(
    ({ screens, comparedAt }) => screens.find(({ key }) => key === comparedAt) ?? screens.at(-1),
  );
  return { pair: new PairedRuns(runs, 0), texts, lastScreens };
}
