// What the lab shows at a screen: what its text names, and what its `@focus` emphasizes.
import { asksForCalls, type Spotlight } from "../../lab/band/spotlight";
import { type Subject, subjectOf, withFocusInView } from "../../stage/subject";
import type { StageView } from "../../ui/views";
import type { ScreenText } from "../stories/scenario-text";
import { NO_EVIDENCE } from "./calm-picture";

export function spotlightOf({ names, focus, look }: ScreenText): Spotlight {
  return { ...withFocusInView(subjectOf(names), focus), evidence: look.evidence };
}

const asksForInstrument = (spotlight: Spotlight): boolean =>
  asksForCalls(spotlight) || spotlight.evidence?.kind === "rule";

/**
 * What the instrument under a view shows, if it has one. A clip that leads to another view keeps
 * that of the screen before it, and thus the size of the picture.
 */
export function instrumentOf(
  screens: readonly ScreenText[],
  screen: ScreenText,
  view: StageView,
): Spotlight | null {
  const previous = screens[screens.findIndex(({ key }) => key === screen.key) - 1];
  const owner = [screen, previous].find((one) => one?.look.view === view);
  const spotlight = owner && spotlightOf(owner);
  return spotlight && asksForInstrument(spotlight) ? spotlight : null;
}

/** What the stage shows beside a screen's text. An instrument takes the place of the counts. */
export function subjectAtRest(screen: ScreenText): Subject {
  const spotlight = spotlightOf(screen);
  const evidence = asksForInstrument(spotlight) ? NO_EVIDENCE : spotlight.evidence;
  return { ...spotlight, evidence, terms: screen.terms };
}
