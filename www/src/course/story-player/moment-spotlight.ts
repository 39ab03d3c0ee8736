// What the lab shows at a moment: what its text names, and what its `@focus` emphasizes.
import { asksForCalls, type Spotlight } from "../../lab/band/spotlight";
import { type Subject, subjectOf, withFocusInView } from "../../stage/subject";
import type { StageView } from "../../ui/views";
import type { MomentText } from "../stories/scenario-text";
import { NO_EVIDENCE } from "./calm-picture";

export function spotlightOf({ names, focus, look }: MomentText): Spotlight {
  return { ...withFocusInView(subjectOf(names), focus), evidence: look.evidence };
}

const asksForInstrument = (spotlight: Spotlight): boolean =>
  asksForCalls(spotlight) || spotlight.evidence?.kind === "rule";

/**
 * What the instrument under a view shows, if it has one. A clip that leads to another view keeps
 * that of the screen before it, and thus the size of the picture.
 */
export function instrumentOf(
  moments: readonly MomentText[],
  moment: MomentText,
  view: StageView,
): Spotlight | null {
  const previous = moments[moments.findIndex(({ key }) => key === moment.key) - 1];
  const owner = [moment, previous].find((one) => one?.look.view === view);
  const spotlight = owner && spotlightOf(owner);
  return spotlight && asksForInstrument(spotlight) ? spotlight : null;
}

/** What the stage shows beside a moment's text. An instrument takes the place of the counts. */
export function subjectAtRest(moment: MomentText): Subject {
  const spotlight = spotlightOf(moment);
  const evidence = asksForInstrument(spotlight) ? NO_EVIDENCE : spotlight.evidence;
  return { ...spotlight, evidence, terms: moment.terms };
}
