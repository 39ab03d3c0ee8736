// Parses the texts of a topic's scenarios, `lessons/scenarios/TOPIC/{en,zh-CN}.md`. The format is
// described in docs/reference/lessons.md.
import { type DeclaredTopic, parseTopic } from "../engine/model/reruns/parse-topic";
import { NO_PATH } from "../engine/model/commands/selection-state.svelte";
import type { Sid } from "../engine/types";
import type { Language } from "../i18n/language";
import type { ChosenEvidence } from "../lab/band/chosen-evidence";
import { STAGE_VIEWS, type StageView } from "../ui/views";
import type { Article, Content } from "./texts";

const TRY = "@try ";
const CAPTIONS = ["step", "phase", "situation"] as const;
const EVIDENCE_KINDS = [
  "tally",
  "comparison",
  "election",
  "deadline",
  "rule",
  "calls",
  "timeouts",
  "none",
] as const;

/** What the lab shows beside a text. */
export type Look = {
  view: StageView;
  /** The server whose tree the Data view shows. */
  server: Sid | null;
  /** The znode whose value the servers show. */
  path: string | null;
  /** Null leaves the choice to the band. */
  evidence: ChosenEvidence | null;
  /** What the caption describes. */
  caption: (typeof CAPTIONS)[number];
  /** True if the gallery shows this moment. */
  isCover: boolean;
};

/** `key` is a mark of the script. */
export type MomentText = Article & { look: Look };

/** `key` is the scenario's id. The last moment is its point, and only a story has others. */
export type ScenarioText = Article & {
  question: Record<Language, string> | null;
  look: Look;
  moments: MomentText[];
  /** The sweeps that a story offers at its last moment. */
  sweeps: DeclaredTopic[];
};

type Section = Content & { key: string; question: string | null; directives: string[] };

const DEFAULT_LOOK: Look = {
  view: "servers",
  server: null,
  path: null,
  evidence: null,
  caption: "step",
  isCover: false,
};

/** Throws if a file is malformed, or if the two do not have the same sections. */
export function parseScenarioTexts(files: Record<Language, string>): ScenarioText[] {
  const english = scenariosIn(files.en);
  const chinese = scenariosIn(files["zh-CN"]);
  const keysOf = (sections: Section[] = []): string => sections.map(({ key }) => key).join(", ");

  return [...new Set([...english.keys(), ...chinese.keys()])].map((id) => {
    const [en, ...moments] = english.get(id) ?? [];
    const [zh, ...translations] = chinese.get(id) ?? [];
    if (!en || !zh || keysOf(moments) !== keysOf(translations)) {
      throw new Error(
        `en.md has "${keysOf(english.get(id))}", but zh-CN.md has "${keysOf(chinese.get(id))}"`,
      );
    }
    if (!en.question !== !zh.question) throw new Error(`${id} has a question in only one language`);

    const sweepLines = en.directives.filter((line) => line.startsWith(TRY));
    const directives = en.directives.filter((line) => !sweepLines.includes(line));
    const look = lookOf({ ...en, directives }, DEFAULT_LOOK);
    return {
      ...articleOf(en, zh),
      question: en.question && zh.question ? { en: en.question, "zh-CN": zh.question } : null,
      look,
      sweeps: sweepLines.map((line) => parseTopic(line.slice(TRY.length))),
      moments: moments.map((moment, index) => ({
        ...articleOf(moment, translations[index] ?? moment),
        look: lookOf(moment, look),
      })),
    };
  });
}

/** Returns the introduction and the moments of each scenario, by its id. */
function scenariosIn(file: string): Map<string, Section[]> {
  const scenarios = file.replace(/^\ufeff/, "").split(/^## /m);
  const sections = scenarios.slice(1).map((scenario) => scenario.split(/^### /m).map(sectionOf));
  return new Map(sections.map((all) => [all[0]?.key ?? "", all]));
}

function sectionOf(text: string): Section {
  const [head = "", ...lines] = text.trim().split(/\s*\n\s*/);
  const [, key, title] = /^([\w-]+): (.+)$/.exec(head) ?? [];
  if (!key || !title) throw new Error(`expected a heading "key: title", found "${head}"`);
  return {
    key,
    title,
    question: lines.find((line) => line.startsWith("? "))?.slice(2) ?? null,
    directives: lines.filter((line) => line.startsWith("@")),
    paragraphs: lines.filter((line) => !/^(@|\? )/.test(line)),
  };
}

function articleOf(en: Section, zh: Section): Article {
  const contentOf = ({ title, paragraphs }: Section): Content => ({ title, paragraphs });
  return { key: en.key, en: contentOf(en), "zh-CN": contentOf(zh) };
}

function lookOf({ key, directives }: Section, inherited: Look): Look {
  const look = { ...inherited };
  for (const line of directives) {
    const settings = readDirective(line);
    if (!settings) throw new Error(`invalid directive "${line}" in "${key}"`);
    Object.assign(look, settings);
  }
  return look;
}

/** Returns null for an invalid line. */
function readDirective(line: string): Partial<Look> | null {
  const [, name, word = "", sid] = /^@(\w+)(?: (\S+))?(?: S(\d))?$/.exec(line) ?? [];
  const server = sid === undefined ? null : Number(sid);
  const among = <T extends string>(words: readonly T[]): T | undefined =>
    words.find((known) => known === word);

  switch (name) {
    case "view": {
      const view = among([...STAGE_VIEWS, "quorum"]);
      return view ? { view, server } : null;
    }
    case "evidence": {
      const kind = among(EVIDENCE_KINDS);
      return kind ? { evidence: { kind, server } } : null;
    }
    case "caption": {
      const caption = among(CAPTIONS);
      return caption ? { caption } : null;
    }
    case "path":
      return word.startsWith("/") || word === NO_PATH ? { path: word } : null;
    case "cover":
      return { isCover: true };
    default:
      return null;
  }
}
