// Plays the texts that the user's script or link has for its run.
import type { LabWith } from "../../engine/model/api";
import type { StoryView } from "../../engine/types";
import type { Article, Content } from "../../i18n/article";
import { t } from "../../i18n/t.svelte";
import { MomentPlayer } from "./moment-player.svelte";
import type { Look, MomentText, ScenarioText } from "../stories/scenario-text";

/** A built-in story, or one of the user's, in the lab that plays it. */
export type OpenStory = { text: ScenarioText; player: MomentPlayer };

const LOOK: Look = {
  view: "servers",
  arrangement: "ring",
  server: null,
  path: null,
  evidence: null,
  caption: "step",
  isCover: false,
};

/** The content is read when it is shown, because the page's own texts follow the language. */
function articleOf(key: string, title: () => string, paragraphs: string[]): Article {
  const content: Content = {
    get title() {
      return title();
    },
    paragraphs,
  };
  return { key, en: content, "zh-CN": content };
}

/** The moment has no `terms`, so its picture leaves nothing out. */
function momentOf(position: number, heading: () => string, text: string): MomentText {
  const article = articleOf(String(position), heading, [text]);
  return { ...article, look: LOOK, parts: { en: [text], "zh-CN": [text] }, names: [] };
}

/** If the script continues after its last text, its end is a further moment. */
export function momentsOf({ moments, end }: StoryView): { text: MomentText; position: number }[] {
  const written = moments.map(({ position, heading, text }) => ({
    text: momentOf(position, () => heading, text),
    position,
  }));
  if (moments.at(-1)?.position === end) return written;
  return [...written, { text: momentOf(end, () => t("story.own.end"), ""), position: end }];
}

/** Returns null unless the open run has texts of its own. It does not move the cursor. */
export async function openOwnStory(
  lab: LabWith<"player" | "edits" | "opener" | "select">,
): Promise<OpenStory | null> {
  const { ownStory: story, runs, title } = lab;
  if (!story) return null;

  const moments = momentsOf(story);
  const positions = moments.map(({ position }) => position);
  await lab.opener.setOutline({ setupEnd: 0, moments: positions });
  if (lab.runs !== runs) return null;

  const text: ScenarioText = {
    ...articleOf("", () => title ?? (story.title || t("story.own.untitled")), []),
    question: null,
    look: LOOK,
    moments: moments.map(({ text }) => text),
    marks: [],
    setupSteps: 0,
    sweep: null,
  };
  return { text, player: new MomentPlayer(lab, { moments, look: LOOK, end: story.end }) };
}
