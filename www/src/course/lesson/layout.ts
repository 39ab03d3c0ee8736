// Works out what a step shows, from its own directives and those of the steps before it.
import type { StageView, Tab } from "../../ui/views";
import { type Layout, MAIN_RUN, type Part } from "./directives";
import { type LessonText, type Passage, replyOf } from "./parse-text";

/** A view of the stage and a tab of the inspector. With `tab: null` the inspector is folded. */
export type Arrangement = { view: StageView; tab: Tab | null };

/** `full` captions every step of a mechanism, and the others only its decisions. `fast` is a challenge's, which has the fewest beats. */
export type Speed = "full" | "outline" | "fast";
export type Pace = { speed: Speed; parts: ReadonlySet<Part>; view?: Layout["view"] };

export type Setting = Layout & {
  /** The English passage that has this setting. */
  passage: Passage | undefined;
  parts: ReadonlySet<Part>;
  /** The parts that this step introduces. */
  introduced: ReadonlySet<Part>;
  figure: string | null;
  /** How the run plays while the step's text is shown. */
  pace: Pace;
};

const FIRST: Layout = { run: MAIN_RUN, view: "servers", panel: null, path: null, rules: [] };

/** Returns the setting of a section, or of one of its replies. `text` is the English one. */
export function settingAt(text: LessonText, name: string, reply?: Passage): Setting {
  const index = text.sections.findIndex((section) => section.name === name);
  const section = text.sections[index];
  const earlier = text.sections.slice(0, index).flatMap((one) => [one, replyOf(one, "why")]);
  const passages = [...earlier, section, reply].filter((passage) => passage !== undefined);

  const layout = { ...FIRST };
  const parts = new Set<Part>();
  const known = new Set<Part>();
  let introduced: Part[] = [];
  for (const passage of passages) {
    introduced = passage === passages[0] ? [] : passage.show.filter((part) => !known.has(part));
    Object.assign(layout, passage.layout);
    for (const part of passage.show) {
      parts.add(part);
      known.add(part);
    }
    for (const part of passage.hide) parts.delete(part);
  }

  if (!(reply?.layout.view ?? section?.layout.view)) {
    if (name === "end") layout.view = "none";
    else if (name === "practice" && layout.view === "none") layout.view = FIRST.view;
  }

  if ((reply ?? section)?.sweep) layout.view = "none";

  // A question's `@figure` and `@fast` also apply after its explanation.
  const figure = reply?.figure ?? section?.figure ?? null;
  const speed = reply?.fast || section?.fast ? "outline" : "full";
  // Nothing moves in the view of the quorums, so the run plays on the servers.
  const playedView = layout.view === "quorum" ? "servers" : layout.view;
  const pace: Pace = { speed, parts, view: figure ? "none" : playedView };

  return {
    ...layout,
    passage: reply ?? section,
    parts,
    introduced: new Set(introduced),
    figure,
    pace,
  };
}
