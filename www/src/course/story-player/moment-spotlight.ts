// What the lab shows at a moment: what its text names, and what its `@focus` emphasizes.
import type { Spotlight } from "../../lab/band/spotlight";
import { subjectOf, withFocusInView } from "../../stage/subject";
import type { MomentText } from "../stories/scenario-text";

export function spotlightOf({ names, focus, look }: MomentText): Spotlight {
  return { ...withFocusInView(subjectOf(names), focus), evidence: look.evidence };
}
